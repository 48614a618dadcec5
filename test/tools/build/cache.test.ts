import {
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { buildIfStale, type CachedBuild } from "../../../tools/build/cache.cjs";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("buildIfStale (build cache)", () => {
  let root: string;
  let builds: number;
  let target: CachedBuild;
  const write = (path: string, text: string): void => writeFileSync(join(root, path), text);
  const read = (path: string): string => readFileSync(join(root, path), "utf8");
  const drafts = (): string[] => readdirSync(join(root, "dist")).filter((name) => name.startsWith("."));

  beforeEach(async () => {
    root = temporaryFolder("build-");
    mkdirSync(join(root, "src/inner"), { recursive: true });
    write("src/inner/a.ts", "one");
    write("config.json", "{}");
    const build = async (draft: string): Promise<void> => {
      builds++;
      const text = existsSync(join(root, "src/inner/a.ts")) ? read("src/inner/a.ts") : "";
      writeFileSync(join(draft, "out.js"), text);
    };
    target = { root, inputs: ["src", "config.json", "optional.json"], output: "dist/app", build };
    await buildIfStale(target);
    builds = 0;
  });

  it("does not rebuild if only documentation, hidden files or modification times change", async () => {
    write("src/README.md", "text");
    write("src/.DS_Store", "noise");
    utimesSync(join(root, "src/inner/a.ts"), 1, 1);
    await buildIfStale(target);
    expect(builds).to.equal(0);
  });

  const CHANGES: Readonly<Record<string, () => void>> = {
    "a source file is added": () => write("src/b.css", ""),
    "a source file is deleted": () => rmSync(join(root, "src/inner/a.ts")),
    "a source file is renamed": () => renameSync(join(root, "src/inner/a.ts"), join(root, "src/inner/b.ts")),
    "an input file outside the source folders is edited": () => write("config.json", "[]"),
    "a previously missing input file is created": () => write("optional.json", "{}"),
    "an output file is deleted": () => rmSync(join(root, "dist/app/out.js")),
    "an output file is truncated": () => write("dist/app/out.js", "o"),
    "the cache's .build.json file is corrupted": () => write("dist/app/.build.json", "{"),
  };
  for (const [change, apply] of Object.entries(CHANGES)) {
    it(`rebuilds exactly once after ${change}`, async () => {
      apply();
      await buildIfStale(target);
      await buildIfStale(target);
      expect(builds).to.equal(1);
    });
  }

  it("rebuilds after an edit that keeps the file's size and modification time", async () => {
    utimesSync(join(root, "src/inner/a.ts"), 1, 1);
    await buildIfStale(target);
    write("src/inner/a.ts", "two");
    utimesSync(join(root, "src/inner/a.ts"), 1, 1);
    await buildIfStale(target);
    expect(read("dist/app/out.js")).to.equal("two");
  });

  it("keeps the previous output after a failed build, and does not treat it as current", async () => {
    write("src/inner/a.ts", "two");
    const failure = new Error("syntax error");
    const thrown = await buildIfStale({ ...target, build: () => Promise.reject(failure) }).catch((error) => error);
    expect(thrown).to.equal(failure);
    expect(read("dist/app/out.js")).to.equal("one");
    expect(drafts()).to.deep.equal([]);
    await buildIfStale(target);
    expect(read("dist/app/out.js")).to.equal("two");
  });

  it("builds again if a source is edited during the build", async () => {
    write("src/inner/a.ts", "two");
    const build = async (draft: string): Promise<void> => {
      await target.build(draft);
      if (builds === 1) write("src/inner/a.ts", "three");
    };
    await buildIfStale({ ...target, build });
    expect(read("dist/app/out.js")).to.equal("three");
  });

  it("builds again if a source is edited and restored during the build", async () => {
    write("src/inner/a.ts", "two");
    const changedAt = (): number => statSync(join(root, "src/inner/a.ts")).ctimeMs;
    const before = changedAt();
    const build = async (draft: string): Promise<void> => {
      if (builds > 0) return target.build(draft);
      // The file system's clock may tick only every few milliseconds.
      do write("src/inner/a.ts", "stashed");
      while (changedAt() === before);
      await target.build(draft);
      write("src/inner/a.ts", "two");
    };
    await buildIfStale({ ...target, build });
    expect(read("dist/app/out.js")).to.equal("two");
  });

  it("leaves an earlier build's folder unchanged for running programs, and reuses it if the sources are reverted", async () => {
    const earlier = await buildIfStale(target);
    write("src/inner/a.ts", "two");
    await buildIfStale(target);
    expect(readFileSync(join(earlier, "out.js"), "utf8")).to.equal("one");
    write("src/inner/a.ts", "one");
    expect(await buildIfStale(target)).to.equal(earlier);
    expect([builds, read("dist/app/out.js")]).to.deep.equal([1, "one"]);
  });

  it("keeps only the eight most recent builds", async () => {
    for (let version = 0; version < 12; version++) {
      write("src/inner/a.ts", `${version}`);
      utimesSync(await buildIfStale(target), version, version);
    }
    expect(readdirSync(join(root, "dist")).filter((name) => name.startsWith("app-"))).to.have.lengthOf(8);
    expect(read("dist/app/out.js")).to.equal("11");
  });

  it("throws and keeps the previous output if the sources change during every build attempt", async () => {
    write("src/inner/a.ts", "two");
    const build = (draft: string): Promise<void> => target.build(draft).then(() => write("src/b.ts", `${builds}`));
    expect(await buildIfStale({ ...target, build }).catch((error) => error)).to.be.instanceOf(Error);
    expect(read("dist/app/out.js")).to.equal("one");
  });

  it("leaves one complete output after concurrent builds", async () => {
    write("src/inner/a.ts", "two");
    await Promise.all([buildIfStale(target), buildIfStale(target), buildIfStale(target)]);
    expect(drafts()).to.deep.equal([]);
    expect(read("dist/app/out.js")).to.equal("two");
  });

  it("removes the stale temporary folder of a killed build, but not that of a running build", async () => {
    for (const draft of [".app-killed", ".app-running"]) mkdirSync(join(root, "dist", draft));
    utimesSync(join(root, "dist/.app-killed"), 1, 1);
    write("src/inner/a.ts", "two");
    await buildIfStale(target);
    expect(drafts()).to.deep.equal([".app-running"]);
  });
});
