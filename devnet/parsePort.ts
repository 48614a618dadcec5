import { InvalidArgumentError } from "commander";

const MAX_PORT = 65_535;

/** Parses the value of `--port`, in which 0 stands for any free port. */
export function parsePort(text: string): number {
  if (/^\d{1,5}$/.test(text) && Number(text) <= MAX_PORT) return Number(text);
  throw new InvalidArgumentError(`Expected a port from 0 to ${MAX_PORT}.`);
}
