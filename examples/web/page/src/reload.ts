// Handles a page that cannot start. This script must run when main.js does not, so its name has no version, it is compiled
// for much older browsers, and it must suit every release's page.

/** Turns the request to reload into a link, because an installed app has no toolbar. A link in the HTML would lose the fragment. */
function linkReload(): void {
  for (const link of document.querySelectorAll<HTMLAnchorElement>("#incomplete a")) {
    link.href = location.href;
    link.addEventListener("click", (event) => {
      event.preventDefault();
      location.reload();
    });
  }
}

/** Reports whether the browser has the newest features that the client needs. */
function isSupported(): boolean {
  const styles = ["selector(:has(a))", "(color: color-mix(in srgb, red, blue))", "(height: 1dvh)"];
  const globals = ["AbortSignal", "DecompressionStream", "HTMLDialogElement", "TextDecoderStream"];
  // Online tables are playable without the engine, as in Safari's Lockdown Mode.
  if (!document.documentElement.hasAttribute("data-server")) globals.push("WebAssembly");
  return styles.every((style) => CSS.supports(style)) && globals.every((name) => name in window) &&
    "timeout" in AbortSignal && "toSorted" in Array.prototype;
}

const unsupported = [
  { lang: "en", textContent: "This browser lacks features that the game needs. Please use iOS 16.4, Chrome 111, Firefox 121 or newer." },
  { lang: "th", textContent: "เบราว์เซอร์นี้ไม่มีความสามารถที่เกมต้องใช้ โปรดใช้ iOS 16.4, Chrome 111, Firefox 121 หรือรุ่นที่ใหม่กว่า" },
];

/** Shows a message in place of the page. The page's elements are only hidden, because main.js may still look them up. */
function showUnsupported(): void {
  const page = document.createElement("div");
  page.hidden = true;
  while (document.body.firstChild) page.appendChild(document.body.firstChild);
  const message = document.createElement("div");
  message.id = "unsupported";
  message.setAttribute("role", "alert");
  for (const text of unsupported) {
    const paragraph = Object.assign(document.createElement("p"), text);
    paragraph.style.margin = "2rem 1.5rem"; // the style sheet may be another release's
    message.appendChild(paragraph);
  }
  document.body.append(message, page);
}

if (isSupported()) linkReload();
else showUnsupported();
