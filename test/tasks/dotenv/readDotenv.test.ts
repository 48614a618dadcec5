import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import type { Environment } from "../../../deploy/parameters/environment";
import { PRODUCT_FOLDER } from "../../../runtime/installation";
import { WITHOUT_DOTENV } from "../../../tasks/dotenv/ignoreDotenv";
import { readDotenv } from "../../../tasks/dotenv/readDotenv";
import { thrownBy } from "../../support/expectError";
import { temporaryFolder } from "../../support/temporaryFolder";

const URL = "http://127.0.0.1:9/rpc?network=bsc&key=SECRET";

describe("readDotenv", () => {
  let folder: string;
  let warnings: string[];

  before(() => {
    folder = temporaryFolder("dotenv-");
  });

  function read(content: string | Uint8Array, shell: Environment = {}): Environment {
    warnings = [];
    writeFileSync(join(folder, ".env"), content);
    return readDotenv(folder, shell, (line) => warnings.push(line));
  }

  it("reads a filled-in copy of the example in every encoding and with every line end", () => {
    const example = readFileSync(join(PRODUCT_FOLDER, ".env.example"), "utf8");
    const text = `BSC_RPC=${URL}\n${example.replace("\nBSC_RPC=", "")}KEYSTORE=钥匙（1）/key.json\n`;
    const utf16 = (): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");
    const ends = ["\r\n", "\r", " \n", "\n\n\t"].map((end) => text.replaceAll("\n", end));
    for (const content of [text, `\ufeff${text}`, utf16(), utf16().swap16(), ...ends]) {
      expect(read(content)).to.deep.equal({ BSC_RPC: URL, KEYSTORE: "钥匙（1）/key.json" });
    }
  });

  it("reads each unambiguous way to write a value", () => {
    const values = {
      [`export\tKEYSTORE = ${URL} # it's $5`]: URL,
      'KEYSTORE="a#b; c=d" # comment': "a#b; c=d",
      "KEYSTORE='~$a`b`\\n'": "~$a`b`\\n",
      "KEYSTORE=C:\\new\\my key.json": "C:\\new\\my key.json",
      "KEYSTORE= # none\nKEYSTORE=a\nKEYSTORE='a'": "a",
      "\u200bKEYSTORE=a": "a",
    };
    for (const [text, KEYSTORE] of Object.entries(values)) expect(read(text), text).to.deep.equal({ KEYSTORE });
  });

  it("adds no second signer to the one that the shell has chosen", () => {
    const text = `KEYSTORE=key.json\nBSC_RPC=${URL}`;
    expect(read(text, { SIGNER_RPC: "http://127.0.0.1:9" })).to.deep.equal({ BSC_RPC: URL });
  });

  it("rejects what needs a shell or could be misread, with the line and the cause but not the value", () => {
    const causes = {
      "only a shell": ["$SECRET", '"${SECRET}/a"', "$(SECRET)", "`SECRET`", "~/SECRET", '"~/SECRET"', "%SECRET%\\a"],
      "# would cut": ["SECRET#1", "#SECRET"],
      "not closed": ['"SECRET', "'SECRET\nBSC_RPC='a'", '"SECRET\nmore"'],
      "straight quotes": ['"SECRET"a', "'SECRET''a'", "“SECRET”", 'SECRET"'],
      backslash: ['"C:\\new\\SECRET"', "SECRET\\ a", "SECRET\\?a", "SECRET\\"],
      "one variable on each line": ["SECRET;", "SECRET BSC_RPC=a"],
    };
    const lines = Object.entries(causes).flatMap(([cause, values]) =>
      values.map((each) => [`KEYSTORE=${each}`, cause]),
    );
    lines.push(
      ["SECRET", "expected NAME=value"],
      ["set BSC_RPC=SECRET", "expected NAME=value"],
      [`BSC_RPC: ${URL}`, "instead of the colon"],
      ['OTHER="SECRET\nBSC_RPC="a"', "not closed"],
      ["APPS=SECRET", "another value on line 1"],
      ["APPS=", "another value on line 1"],
      ["DEPLOYER_KEY=SECRET", "not a private key"],
      ["GAS_PRICE=3000000000", "ceiling"],
    );
    for (const [line = "", cause = ""] of lines) {
      expect(thrownBy(() => read(`APPS=none\r\n${line}\r\n`)).message, line)
        .to.contain(`${join(folder, ".env")}, line 2: `)
        .and.contain(cause)
        .and.not.contain("SECRET");
    }
  });

  it("rejects bytes that do not decode only in a value that it uses", () => {
    expect(read(Buffer.from("# é\nOTHER=é\nAPPS=all # é", "latin1"))).to.deep.equal({ APPS: "all" });
    for (const content of [Buffer.from("KEYSTORE=é.json", "latin1"), Buffer.from("APPS=all", "utf16le")]) {
      expect(() => read(content)).to.throw(/line 1: .*save this file as UTF-8/);
    }
  });

  it("loads none of another tool's variables, whatever their values are", () => {
    const others = ["NODE_OPTIONS=--inspect", "HARDHAT_NETWORK=bsc", "SOLIDITY_COVERAGE=true", "IGNORE_DOTENV=true"];
    others.push("ETH_RPC=$A#b", "ETH_RPC=c", "BASE_TESTNET_RPC=a", "GAS=1", "APP=a", 'PEM="one\n\\"two\nthree"');
    expect(read([...others, "APPS=all"].join("\n"))).to.deep.equal({ APPS: "all" });
    expect(warnings).to.deep.equal([]);
  });

  it("rejects a misspelled name, unless the variable is set too", () => {
    const names = { BSC_TESNET_RPC: "BSC_TESTNET_RPC", bsc_rpc: "BSC_RPC", BSC_PRC: "BSC_RPC", KEY_STORE: "KEYSTORE" };
    for (const [typed, meant] of Object.entries(names)) {
      expect(() => read(`${meant}=\n${typed}=a`)).to.throw(`line 2: ${typed} looks like a misspelling of ${meant}`);
      expect(read(`${typed}=a\n${meant}=b`)).to.deep.equal({ [meant]: "b" });
    }
  });

  it("warns if another tool's name for an RPC URL leaves the public endpoint in use", () => {
    for (const name of ["BSC_RPC_URL", "BSC_MAINNET_RPC", "BNB_TESTNET_URL", "TESTNET_BSC_RPC", "BSC_TSNET_RPC"]) {
      expect(read(`${name}=${URL}`)).to.deep.equal({});
      expect(warnings.join(), name).to.contain(name).and.contain("public endpoint").and.not.contain("SECRET");
    }
  });

  it("leaves a variable to the shell, which may have expanded it, unless it is empty there", () => {
    const shell = { KEYSTORE: "/home/a.json\r", BSC_RPC: "\r", APPS: "" };
    expect(read(`KEYSTORE=~/a.json\nBSC_RPC=${URL}\nAPPS=all`, shell)).to.deep.equal({ BSC_RPC: URL, APPS: "all" });
  });

  it("returns nothing if the file is to be ignored, is missing, or is a folder", () => {
    expect(read("APPS=all\ngarbage", WITHOUT_DOTENV)).to.deep.equal({});
    const other = temporaryFolder("dotenv-");
    expect(readDotenv(other, {})).to.deep.equal({});
    mkdirSync(join(other, ".env"));
    expect(readDotenv(other, {})).to.deep.equal({});
  });
});
