import { expect } from "chai";
import { Command } from "commander";
import { programUsage } from "../../../runtime/hints";
import { addMoveCommand } from "../../../runtime/move/moveCommand";

describe("move-to-postgres", () => {
  it("defaults to the program's usual configuration file, whatever the program is called", () => {
    const program = new Command(programUsage("relayer"));
    const command = addMoveCommand(program, "relayer.yaml", () => Promise.resolve([]));
    expect(command.getOptionValue("config")).to.equal("relayer.yaml");
  });
});
