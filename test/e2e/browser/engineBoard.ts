import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { bundle } from "../../../sdk/command/packGame";
import { temporaryFolder } from "../../support/temporaryFolder";

/** A WebAssembly module whose function `f` returns 42. */
const WASM = "0061736d01000000 0105016000017f 03020100 07050101660000 0a06010400412a0b";
/** The header of a WAV file with one second of 8-bit mono sound at 8 kHz. */
const WAV = "52494646 641f0000 57415645 666d7420 10000000 01000100 401f0000 401f0000 01000800 64617461 401f0000";
const FONT = "@fontsource-variable/bricolage-grotesque/files/bricolage-grotesque-latin-wght-normal.woff2";
const SCRIPT = `
  import wasm from "./a.wasm";
  import sound from "./a.wav";
  import font from "./a.woff2";
  import data from "./a.data";
  const read = async (url) => (await fetch(url)).arrayBuffer();
  const use = async () => ({
    result: (await WebAssembly.instantiateStreaming(fetch(wasm))).instance.exports.f(),
    seconds: (await new OfflineAudioContext(1, 1, 8000).decodeAudioData(await read(sound))).duration,
    font: (await new FontFace("a", "url(" + URL.createObjectURL(new Blob([await read(font)])) + ")").load()).status,
    bytes: (await read(data)).byteLength,
  });
  window.useAssets = () => use().catch(String);`;

const bytesOf = (hex: string): Buffer => Buffer.from(hex.replaceAll(" ", ""), "hex");

/** Builds a board of three blocks. It has the functions of `hostileBoard.html`, and `useAssets`. */
export async function engineBoard(): Promise<Buffer> {
  const folder = temporaryFolder("engine-");
  writeFileSync(join(folder, "board.js"), SCRIPT);
  writeFileSync(join(folder, "a.wasm"), bytesOf(WASM));
  writeFileSync(join(folder, "a.wav"), Buffer.concat([bytesOf(WAV), Buffer.alloc(8_000, 128)]));
  writeFileSync(join(folder, "a.data"), Buffer.alloc(2_000_000, 255));
  copyFileSync(require.resolve(FONT), join(folder, "a.woff2"));
  return Buffer.concat([await bundle(folder, "./board.js"), readFileSync(join(__dirname, "hostileBoard.html"))]);
}
