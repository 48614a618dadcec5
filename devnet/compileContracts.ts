import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { presentArtifacts } from "../deploy/build/packedArtifacts";
import { buildArtifacts, type ArtifactSource } from "../deploy/contracts";
import { childEnvironment } from "./childEnvironment";
import { endWithParent } from "./endWithParent";

const REPOSITORY = resolve(__dirname, "..");

/** Returns the packed build. If that is stale, it prints the reason and compiles the contracts instead. */
export function currentArtifacts(say: (line: string) => void): Promise<ArtifactSource> {
  return presentArtifacts(buildArtifacts(), async (reason) => {
    say(`${reason}: compiling the contracts`);
    await compileContracts();
  });
}

/** Compiles the contracts if necessary, and prints the progress. Throws if compilation fails. */
export async function compileContracts(): Promise<void> {
  const child = spawn(process.execPath, [require.resolve("hardhat/internal/cli/cli"), "compile", "--quiet"], {
    cwd: REPOSITORY,
    env: childEnvironment(),
    stdio: ["ignore", "inherit", "inherit"],
  });
  endWithParent(child);
  const [code] = (await once(child, "exit")) as [number | null];
  if (code !== 0) throw new Error("the contracts do not compile. Fix the compiler errors above and try again");
}
