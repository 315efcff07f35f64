// The computer players: their faces, and how they play.

import type { Player } from "cardverse-rules";
import { type Child, svg } from "./dom.js";

/** What a face is made of, from the back to the front. */
interface Face {
  readonly ground: string;
  readonly skin: string;
  readonly hair: string;
  readonly shirt: string;
  /** Hair behind the head and on it. */
  readonly behind?: string;
  readonly front: string;
  readonly glasses?: true;
  readonly beard?: true;
}

/** By seat, from the first opponent on. */
const faces: readonly Face[] = [
  { ground: "#f6c667", skin: "#f3cba5", hair: "#7a3b1d", shirt: "#2f6f8f", behind: "M12 40V20a12 12 0 0 1 24 0v20z", front: "M14 21q1-9 10-9t10 9q-7-1-11-6-3 5-9 6z" },
  { ground: "#8fc6b0", skin: "#c98f62", hair: "#2a1c14", shirt: "#b3492f", front: "M14 20q-1-10 10-10t10 10q-2-5-6-5h-8q-4 0-6 5z", beard: true },
  { ground: "#d8b4e2", skin: "#8b5a3c", hair: "#1f1512", shirt: "#e0a63a", behind: "M24 6a13 13 0 0 1 13 14q0 8-5 11H16q-5-3-5-11A13 13 0 0 1 24 6z", front: "M14 19q2-8 10-8t10 8q-5-4-10-4t-10 4z" },
  { ground: "#9ec5ee", skin: "#efc08f", hair: "#15171c", shirt: "#7c3f74", behind: "M13 32V20a11 11 0 0 1 22 0v12z", front: "M13.5 24V19q1-9 10.5-9t10.5 9v5l-2-7h-17z", glasses: true },
  { ground: "#f0a58f", skin: "#f7d7bd", hair: "#d9a441", shirt: "#3c6b3f", front: "M14 20q-2-6 2-8 3-4 9-3 8 0 9 11-3-6-8-6-6 2-12 6z" },
  { ground: "#c5d98a", skin: "#e2ab80", hair: "#a8402a", shirt: "#3d4a8a", behind: "M13 32V20a11 11 0 0 1 22 0v12z", front: "M14 19q2-8 10-8t10 8q-5-4-10-4t-10 4z" },
];

/** The bot names that belong to each face. Servers and puzzles seat them in a different order than local matches. */
const owners = [["Ann", "แอน", "Ada", "Gus"], ["Ben", "เบน", "Hana"], ["Cleo", "คลีโอ", "Ivo"], ["Dao", "ดาว", "Joy"], ["Emil", "เอมิล", "Kim"], ["Fay", "Lou"]];

/** The better they play, the less they show. */
const mouths: Record<Exclude<Player, "person">, string> = {
  random: "M20 27q4 5 8 0z", easy: "M20 27q4 5 8 0z", normal: "M20.5 27.5q3.5 2.5 7 0", hard: "M21 28.5h6", expert: "M21 28.5q4 .5 6.5-2",
};

/** Draws who sits on a seat; nothing for a person. */
export function portrait(seat: number, player: Player | undefined, name = ""): Child {
  const face = faces[owners.findIndex((names) => names.includes(name))] ?? faces.at(seat - 1);
  if (!player || player === "person" || !face) return null;
  const path = (d: string | undefined, fill: string) => d && svg("path", { d, fill });
  const line = (d: string) => svg("path", { d, fill: "none", stroke: "#2b1d17", "stroke-width": 1.4, "stroke-linecap": "round" });
  return svg("svg", { class: "portrait", viewBox: "0 0 48 48", "aria-hidden": "true" },
    svg("circle", { cx: 24, cy: 24, r: 24, fill: face.ground }),
    path(face.behind, face.hair),
    path("M8.5 42.3a15.5 12 0 0 1 31 0A24 24 0 0 1 8.5 42.3z", face.shirt),
    path("M20.5 28h7v5a3.5 3.5 0 0 1-7 0z", face.skin),
    svg("ellipse", { cx: 24, cy: 22, rx: 9.5, ry: 11, fill: face.skin }),
    face.beard && path("M14.600 24q1 10 9.400 10t9.400-10q-2 3-5 2.5-4.400-1-8.800 0-3 .5-5-2.5z", face.hair),
    path(face.front, face.hair),
    svg("circle", { cx: 20.3, cy: 22, r: 1.3, fill: "#2b1d17" }), svg("circle", { cx: 27.7, cy: 22, r: 1.3, fill: "#2b1d17" }),
    face.glasses && line("M17 22a3.3 3.3 0 1 0 6.600 0 3.3 3.3 0 1 0-6.600 0zm7.400 0a3.3 3.3 0 1 0 6.600 0 3.3 3.3 0 1 0-6.600 0z"),
    player === "easy" || player === "random" ? path(mouths[player], "#fff") : line(mouths[player]));
}
