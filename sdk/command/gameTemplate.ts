/** Name of the game in `template`, as a package. */
export const TEMPLATE_NAME = "my-game";
/** Name of its contract. */
export const TEMPLATE_CONTRACT = "MyGame";

/** Rewrites the template's rules for `contracts/games` of this repository. */
export function rulesFor(template: string, name: string): string {
  return template.replaceAll("cos-gamenet/contracts/game/", "../game/").replaceAll(TEMPLATE_CONTRACT, name);
}

/** Rewrites the template's test for `test/games` of this repository, where Mocha runs it. */
export function testFor(template: string, name: string): string {
  return template
    .replace('import { before, describe, it } from "node:test";\n', "")
    .replace("cos-gamenet/rules", "../../sdk/exports/rules")
    .replace("{ deployedBytecode, callGas }", "{ deployedBytecode }")
    .replace("callGas);", "25_000); // The gas of each call: --call-gas of game:register.")
    .replace("build/MyGame.json", "artifacts/contracts/games/MyGame.sol/MyGame.json")
    .replaceAll(TEMPLATE_CONTRACT, name);
}
