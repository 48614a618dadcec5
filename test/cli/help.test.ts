import { expect } from "chai";
import { tasks } from "hardhat";
import { JOBS, familyHelp, overview } from "../../cli/help";
import { PROGRAMS, STUDIO_COMMANDS } from "../../cli/programs";
import type { CatalogTask } from "../../cli/tasks/taskCatalog";

/** The tasks of Hardhat and its plugins, which the command does not have. */
const FOREIGN = /^(check|clean|compile|console|coverage|flatten|help|node|run|size-contracts|test|typechain|.*:merge)$/;
const SCREEN = { lines: 24, columns: 80 };

const taskNamed = (name: string): CatalogTask => ({ name, description: `Does ${name}`, options: [], positionals: [] });

describe("The help of the cos-gamenet command", () => {
  it("fits on two screens", () => {
    const lines = overview().trimEnd().split("\n");
    expect(lines).to.have.length.at.most(2 * SCREEN.lines);
    expect(lines.filter((line) => line.length > SCREEN.columns)).to.deep.equal([]);
  });

  it("lists every subcommand and every family of tasks once, and nothing else", () => {
    const own = Object.values(tasks).filter(({ name, isSubtask }) => !isSubtask && !FOREIGN.test(name));
    const families = new Set(own.map(({ name }) => name.replace(/:.*/, ":*")));
    const listed = Object.values(JOBS).flatMap((entries) => entries.flatMap(([names]) => names.split(" ")));
    expect(listed).to.have.members([...PROGRAMS, ...STUDIO_COMMANDS, ...families]);
  });

  it("lists the tasks of a family under each spelling of its prefix", () => {
    const catalog = ["swap:pool", "swap", "swapper", "roles"].map(taskNamed);
    for (const prefix of ["swap", "swap:", "swap:*"]) {
      expect(familyHelp(prefix, catalog), prefix).to.match(/\n\n {2}swap +Does swap\n {2}swap:pool +Does swap:pool\n$/);
    }
    expect([familyHelp("roles", catalog), familyHelp("swap:pool", catalog)]).to.deep.equal([undefined, undefined]);
  });
});
