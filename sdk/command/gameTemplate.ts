/** The package name of the game in the `template` folder. */
export const TEMPLATE_NAME = "my-game";
/** The name of the template's rules contract. */
export const TEMPLATE_CONTRACT = "MyGame";

/**
 * Adapts the template's rules contract for use in this repository's `contracts/games` folder, and renames it to `name`.
 */
export function rulesFor(template: string, name: string): string {
  return template.replaceAll("cos-gamenet/contracts/game/", "../game/").replaceAll(TEMPLATE_CONTRACT, name);
}

/** Adapts the template's test for use in this repository's `test/games` folder, where Mocha runs it. */
export function testFor(template: string, name: string): string {
  return template
    .replace('import { before, describe, it } from "node:test";\n', "")
    .replace("cos-gamenet/rules", "../../sdk/exports/rules")
    .replace("(compiled);", "({ ...compiled, callGas: 25_000 }); // The gas of each call: --call-gas of game:register.")
    .replace("build/MyGame.json", "artifacts/contracts/games/MyGame.sol/MyGame.json")
    .replaceAll(TEMPLATE_CONTRACT, name);
}
