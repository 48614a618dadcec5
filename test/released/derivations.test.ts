import { expect } from "chai";
import { DERIVATIONS } from "../support/released/derivations";
import { pinnedByRelease } from "../support/released/pinned";

describe("Released derivations of keys and IDs", () => {
  for (const [release, values] of pinnedByRelease<Record<string, unknown>>("derivations.json")) {
    for (const [name, released] of Object.entries(values)) {
      it(`derives ${name} as ${release} did`, async () => {
        const why =
          `Users of ${release} have funds or data that depend on this value, which depends on every character of ` +
          "the labels and signed texts. Restore them. To use another derivation, add it beside this one";
        expect(await DERIVATIONS[name]?.(), why).to.deep.equal(released);
      });
    }
  }
});
