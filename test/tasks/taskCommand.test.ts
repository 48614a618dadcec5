import { expect } from "chai";
import hre from "hardhat";
import type { TaskDefinition } from "hardhat/types";
import { commandOf } from "../../tasks/taskCommand";

const TO = "0x00000000000000000000000000000000000000Ab";
const deposit = (args: object) =>
  commandOf(hre.tasks["layer2:deposit"] as TaskDefinition, { amount: "10", to: TO, ...args });

describe("commandOf", () => {
  it("identifies a command however it is spelled, confirmed or waited for", () => {
    const variants = [
      { amount: "10.0" },
      { amount: "10,0 BNB\u200b" },
      { to: TO.toLowerCase() },
      { asset: "BNB" },
      { yes: true, quiet: true, nonce: 3, from: "1", wait: "5", deployment: "../elsewhere.json" },
    ];
    for (const args of variants) expect(deposit(args).identity).to.equal(deposit({}).identity);
  });

  it("tells apart commands that pay differently", () => {
    const variants = [{}, { amount: "1" }, { amount: "100" }, { amount: "10.01" }, { asset: "COS" }, { to: undefined }];
    expect(new Set(variants.map((args) => deposit(args).identity)).size).to.equal(variants.length);
    const roleCall = (args: string) => commandOf(hre.tasks["role:call"] as TaskDefinition, { args }).identity;
    expect(roleCall("1,5")).not.to.equal(roleCall("1,50"));
  });

  it("ignores the endpoint of another chain and the folder of a file, and stores no API key", () => {
    const of = (name: string, args: object) => commandOf(hre.tasks[name] as TaskDefinition, { ...args });
    const viaUrl = of("qsc:exchange", { amount: "1", target: "https://rpc.example/secret-key" });
    expect(viaUrl).to.deep.equal(of("qsc:exchange", { amount: "1", unchecked: true }));
    expect(of("fund", { list: "./keys/a.json" }).identity).to.equal(of("fund", { list: "/srv/keys/a.json" }).identity);
  });

  it("stores no parameter that takes an RPC URL", () => {
    for (const task of Object.values(hre.tasks).filter(({ paramDefinitions }) => "nonce" in paramDefinitions)) {
      const endpoints = Object.values(task.paramDefinitions).filter(({ description }) =>
        /RPC URL/.test(description ?? ""),
      );
      const args = Object.fromEntries(endpoints.map(({ name }) => [name, "https://rpc.example/secret-key"]));
      expect(JSON.stringify(commandOf(task, args))).not.to.contain("secret-key");
    }
  });

  it("shows a line that can be pasted into a shell", () => {
    expect(deposit({ to: "a b;c", yes: true }).line).to.equal("layer2:deposit --amount 10 --to 'a b;c'");
  });
});
