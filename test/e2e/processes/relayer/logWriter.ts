import { createLog } from "../../../../runtime/log/log";
import { standardOutput } from "../../../../runtime/log/logOutput";

/** Writes `lines` lines at once to a log, reports that on standard error, and runs until its input ends. */
async function main(lines: number): Promise<void> {
  const output = standardOutput();
  const log = createLog({ operator: "test", level: "info" }, output);
  output.onRead((dropped) => log.warn({ dropped }, "dropped"));
  for (let line = 0; line < lines; line++) log.info({ text: "x".repeat(1_000) }, "line");
  process.stderr.write("written\n");
  for await (const _ of process.stdin);
  await output.close();
}

if (require.main === module) void main(Number(process.argv[2]));
