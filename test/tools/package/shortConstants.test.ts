import { runInNewContext } from "node:vm";
import { expect } from "chai";
import { withShortConstants } from "../../../tools/package/shortConstants";

describe("withShortConstants", () => {
  it("renames a constant without changing properties or strings that have its name", () => {
    const code = `var LIMIT = 2, table = { LIMIT, other: { LIMIT: 5 } };
      var { LIMIT: five } = table.other;
      JSON.stringify([LIMIT, table, table.other.LIMIT, five, "LIMIT", { [LIMIT]: 1 }]);`;
    const shortened = withShortConstants(code);
    expect(shortened).not.to.contain("var LIMIT");
    expect(runInNewContext(shortened)).to.equal(runInNewContext(code));
  });

  it("keeps the names of imports, exports and functions", () => {
    const code = 'import { SIZE } from "./a.js"; var LIMIT = SIZE, check = () => LIMIT; export { LIMIT as MAX };';
    expect(withShortConstants(code)).to.equal(code);
  });
});
