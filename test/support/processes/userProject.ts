import { lstatSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { temporaryFolder } from "../temporaryFolder";
import { install } from "./installedPackage";
import { Terminal } from "./terminal";

/** A folder outside the repository, in which a user has installed the package. */
export class UserProject {
  /** Is added to the environment of every command. */
  readonly environment: NodeJS.ProcessEnv = { NODE_OPTIONS: "" };
  private readonly terminals: Terminal[] = [];
  private readonly installed: readonly string[];

  private constructor(readonly folder: string) {
    this.installed = this.packageFiles();
  }

  /** @param spec The tarball or the Git URL. */
  static async install(spec: string): Promise<UserProject> {
    const folder = temporaryFolder("my project's ");
    await install(folder, spec);
    return new UserProject(folder);
  }

  write(path: string, content: string): void {
    writeFileSync(join(this.folder, path), content);
  }

  open(script: string, typed = ""): Terminal {
    const terminal = new Terminal(this.folder, script, this.environment, typed);
    this.terminals.push(terminal);
    return terminal;
  }

  /** Runs a script, checks its exit code, and returns its output. */
  async run(script: string, expectedCode = 0): Promise<string> {
    const terminal = this.open(script);
    const [code] = await terminal.ended;
    expect(code, terminal.output).to.equal(expectedCode);
    return terminal.output;
  }

  /** Checks that nothing inside the package was created, changed or deleted since its installation. */
  expectPackageUnchanged(): void {
    expect(this.packageFiles()).to.deep.equal(this.installed);
  }

  /** Ends every command that is still running. */
  async stop(): Promise<void> {
    await Promise.all(this.terminals.map((terminal) => terminal.interrupt()));
  }

  private packageFiles(): readonly string[] {
    const root = join(this.folder, "node_modules/cos-gamenet");
    const paths = readdirSync(root, { recursive: true, encoding: "utf8" }).sort();
    return paths.map((path) => `${path} ${lstatSync(join(root, path)).mtimeMs}`);
  }
}
