import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { endWithParent } from "./endWithParent";

const REPOSITORY = resolve(__dirname, "..");

/** Compiles the contracts if necessary, and prints the progress. Throws if compilation fails. */
export async function compileContracts(): Promise<void> {
  const child = spawn(process.execPath, [require.resolve("hardhat/internal/cli/cli"), "compile", "--quiet"], {
    cwd: REPOSITORY,
    stdio: ["ignore", "inherit", "inherit"],
  });
  endWithParent(child);
  const [code] = (await once(child, "exit")) as [number | null];
  if (code !== 0) throw new Error("the contracts do not compile. Fix the compiler errors above and try again");
}
