import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { flushed, print, printError, printJson } from "../../sdk/terminal";
import { askYesOrNo } from "../../tasks/prompts";

// Prints between its steps, asks a question that standard input answers, and saves the answer in a file.

async function main(resultFile: string): Promise<void> {
  await once(process.stdin, "readable");
  for (const step of [1, 2, 3]) {
    print(`step ${step}`);
    printError(`progress ${step}`);
    await nextTurn();
  }
  await printJson("{}");
  await flushed();
  process.stdin.isTTY = true;
  const isConfirmed = await askYesOrNo("Send?");
  writeFileSync(resultFile, JSON.stringify({ isConfirmed }));
}

void main(process.argv[2] as string);
