import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

// Every thread of a measured process loads this module first. Without regular collections, resident memory mostly shows
// how long V8 has postponed the next one, which can hide a leak or look like one.

const EVERY_MS = 4_000;

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;
setInterval(() => collect(), EVERY_MS).unref();
