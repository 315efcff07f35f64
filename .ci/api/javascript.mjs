// Prints the public API of the npm package in a directory, one fact per line (see main.go).

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import ts from "typescript";

const printer = ts.createPrinter({ removeComments: true });

/** @param {ts.Node} node */
function text(node) {
  return printer.printNode(ts.EmitHint.Unspecified, node, node.getSourceFile()).replace(/\s+/g, " ");
}

/**
 * Prints a type. Unions and objects get a line for each part, so that they can be extended.
 * @param {string} name
 * @param {ts.TypeNode} type
 * @param {boolean} input whether the caller supplies the value
 */
function printType(name, type, input) {
  if (ts.isTypeLiteralNode(type)) printMembers(name, type.members, input);
  else if (input && ts.isUnionTypeNode(type)) for (const part of type.types) printType(name, part, input);
  else console.log(`${name}: ${input ? "takes" : "is"} ${text(type)}`);
}

/**
 * Prints a signature. Parameters are numbered, because callers do not depend on their names.
 * @param {string} name
 * @param {ts.SignatureDeclaration} signature
 */
function printSignature(name, { parameters, type }) {
  for (const [i, parameter] of parameters.entries()) {
    if (parameter.type) printType(`${name}(${i})`, parameter.type, true);
  }
  const required = parameters.flatMap((p, i) => (p.questionToken || p.dotDotDotToken ? [] : [i]));
  console.log(`${name}: needs {${required.join(", ")}}`);
  if (type) printType(`${name}()`, type, false);
}

/**
 * @param {string} owner
 * @param {readonly (ts.TypeElement | ts.ClassElement)[]} members
 * @param {boolean} input whether the caller supplies the object
 */
function printMembers(owner, members, input) {
  const required = [];
  for (const member of members) {
    const key = member.name ? text(member.name) : "constructor";
    const name = `${owner}.${key}`;
    if (!("questionToken" in member && member.questionToken)) required.push(key);
    if (ts.isFunctionLike(member)) printSignature(name, member);
    else if ((ts.isPropertySignature(member) || ts.isPropertyDeclaration(member)) && member.type) {
      printType(name, member.type, input);
    }
  }
  if (input) console.log(`${owner}: needs {${required.sort().join(", ")}}`);
  else for (const key of required) console.log(`${owner}.${key}: present`);
}

/**
 * Returns the names of the types that parameters and their fields have.
 * @param {ts.Node} node
 * @returns {string[]}
 */
function inputTypes(node) {
  if (ts.isTypeReferenceNode(node) && !ts.isIndexedAccessTypeNode(node.parent)) {
    return ts.findAncestor(node, ts.isParameter) ? [text(node.typeName)] : [];
  }
  return node.getChildren().flatMap(inputTypes);
}

/**
 * Prints the exports of a declaration file. Only index.d.ts is listed in detail: the other files are generated together
 * with the JSON Schemas, which documents.go covers.
 * @param {string} module
 * @param {ts.SourceFile} file
 */
function printExports(module, file) {
  const inputs = inputTypes(file);
  for (const statement of file.statements) {
    if (ts.isExportDeclaration(statement) && statement.exportClause && ts.isNamedExports(statement.exportClause)) {
      for (const { name } of statement.exportClause.elements) console.log(`${module}.${name.text}: exported`);
    }
    const modifiers = ts.canHaveModifiers(statement) ? ts.getModifiers(statement) : [];
    if (!modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword)) continue;
    for (const node of ts.isVariableStatement(statement) ? statement.declarationList.declarations : [statement]) {
      const key = text(/** @type {ts.Node & {name: ts.Node}} */ (node).name);
      const [name, input] = [`${module}.${key}`, inputs.includes(key)];
      console.log(`${name}: exported`);
      if (module !== "index") continue;
      if (ts.isFunctionDeclaration(node)) printSignature(name, node);
      else if (ts.isInterfaceDeclaration(node) || ts.isClassDeclaration(node)) printMembers(name, node.members, input);
      else if ((ts.isTypeAliasDeclaration(node) || ts.isVariableDeclaration(node)) && node.type) {
        printType(name, node.type, input);
      }
    }
  }
}

const directory = process.argv.at(-1) ?? ".";
const manifest = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
for (const [path, target] of Object.entries(manifest.exports)) {
  for (const condition of typeof target === "string" ? ["default"] : Object.keys(target)) {
    console.log(`${manifest.name} ${path}: entry point for ${condition}`);
  }
}
for (const name of readdirSync(directory).filter((name) => name.endsWith(".d.ts") && !name.startsWith("."))) {
  const source = readFileSync(join(directory, name), "utf8");
  printExports(name.replace(".d.ts", ""), ts.createSourceFile(name, source, ts.ScriptTarget.Latest, true));
}
