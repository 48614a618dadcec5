import { mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect } from "chai";
import { addBrotli } from "../../../tools/build/brotli.cjs";
import { temporaryFolder } from "../../support/temporaryFolder";

describe("Brotli versions of the web app", () => {
  it("are written for the gzipped files that a page loads, and only if they are missing", async () => {
    const parent = temporaryFolder("brotli-");
    const folder = join(parent, "web");
    mkdirSync(join(folder, "assets"), { recursive: true });
    for (const file of ["index.html", "world.html", "assets/main.js", "assets/done.css"]) {
      for (const name of [file, `${file}.gz`]) writeFileSync(join(folder, name), name);
    }
    writeFileSync(join(folder, "assets/done.css.br"), "earlier");

    await addBrotli(folder);

    for (const file of ["index.html", "assets/main.js"]) {
      expect(brotliDecompressSync(readFileSync(join(folder, `${file}.br`))).toString()).to.equal(file);
    }
    expect(readFileSync(join(folder, "assets/done.css.br"), "utf8")).to.equal("earlier");
    expect(readdirSync(folder)).not.to.include("world.html.br");
    expect(readdirSync(parent)).to.deep.equal(["web"]);
  });
});
