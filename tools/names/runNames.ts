import { readArguments } from "../arguments";
import { LIST, checkNames, readList, recordNames } from "./committedList";

// Entry point of `npm run snapshot -- names`, which records the public names of a new release. With `--check`, it
// compares the product with the recorded names, as `npm test` does.

const { options } = readArguments({ check: false });
try {
  if (options.check) checkNames();
  else recordNames();
  console.log(`${LIST}: ${options.check ? "checked" : "recorded"} the names of ${readList().release}`);
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
}
