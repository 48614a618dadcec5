import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { deployFolderOf } from "../../runtime/installation";
import { temporaryFolder } from "../support/temporaryFolder";

function projectWith(...folders: readonly string[]): string {
  const project = temporaryFolder("project-");
  for (const folder of folders) mkdirSync(join(project, folder), { recursive: true });
  return project;
}

const inPackage = (...folders: readonly string[]): string => deployFolderOf(projectWith(...folders), true);

describe("deployFolderOf", () => {
  it("is deploy in an empty project, and always in a checkout", () => {
    expect(inPackage()).to.equal("deploy");
    expect(deployFolderOf(projectWith("deploy", "gamenet/deployments"), false)).to.equal("deploy");
  });

  it("stays out of a deploy folder that the project has, or that hardhat-deploy will need", () => {
    expect([inPackage("deploy"), inPackage("node_modules/hardhat-deploy")]).to.deep.equal(["gamenet", "gamenet"]);
  });

  it("keeps the folder that already has the user's files", () => {
    expect(inPackage("deploy/deployments", "node_modules/hardhat-deploy")).to.equal("deploy");
    expect(inPackage("deploy/networks")).to.equal("deploy");
    expect(inPackage("gamenet/deployments")).to.equal("gamenet");
  });
});
