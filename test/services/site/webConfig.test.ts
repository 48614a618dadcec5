import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { parse } from "yaml";
import { loadWebConfig, webSchema } from "../../../services/site/webConfig";
import { NetworkFile } from "../../../services/site/networkFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const EXAMPLE = join(__dirname, "../../../services/site/config.example.yaml");

describe("The configuration of the pages' server", () => {
  const load = (text: string): unknown => {
    const file = join(temporaryFolder("web-config-"), "web.yaml");
    writeFileSync(file, text);
    try {
      return loadWebConfig(file);
    } catch (error) {
      return error;
    }
  };

  it("has an example with every key, whose comments show the defaults", () => {
    const text = readFileSync(EXAMPLE, "utf8");
    const all = parse(text.replaceAll(/^# ([a-zA-Z]+: )/gm, "$1")) as Record<string, unknown>;
    expect(Object.keys(all).sort()).to.deep.equal(Object.keys(webSchema.shape).sort());
    // These have no default that a file could show.
    const { sponsor: _sponsor, index: _index, pages: _pages, airdrops: _airdrops, ...shown } = all;
    expect(webSchema.parse(parse(text))).to.deep.equal(webSchema.parse(shown));
  });

  it("has an example that can be run as it stands", () => {
    const { network, pages } = loadWebConfig(EXAMPLE);
    expect(new NetworkFile(network).current().state).to.equal("ready");
    expect(pages).to.equal(join(__dirname, "../../../web/dist"));
  });

  it("has no place for a key", () => {
    const text = `${readFileSync(EXAMPLE, "utf8")}\nsigner: { privateKey: "0x00" }\n`;
    expect(load(text)).to.have.property("message").that.contains("signer: no such key");
  });

  it("names each value that is missing or wrong", () => {
    const error = load("sequencer: layer2.example\nport: 70000\n");
    expect(error).to.have.property("code", "CONFIG_INVALID");
    for (const key of ["network", "sequencer", "endpoint", "port"]) {
      expect(error).to.have.property("message").that.contains(`${key}: give`);
    }
  });
});
