import { expect } from "chai";
import { requireVersion } from "../../runtime/programs";

describe("requireVersion", () => {
  const cases = [
    { name: "lego", supported: ["4", "4.9.1", "4.35.2"], others: ["3.9.0", "5.0.0", "40.1"], needed: "lego 4 is" },
    { name: "haproxy", supported: ["2.6.12", "2.10", "3.0.11"], others: ["2.4.24", "1.8"], needed: "2.6 or later" },
    {
      name: "postgres",
      supported: ["14.0", "17.11 (Debian 17.11-1.pgdg12+1)", "19beta1"],
      others: ["13.23", "9.6.24"],
      needed: "14 or later",
    },
    { name: "openssl", supported: ["1.1.1", "3.0.22"], others: ["1.1.0", "1.0.2"], needed: "1.1.1 or later" },
  ] as const;

  for (const { name, supported, others, needed } of cases) {
    it(`returns a supported version of ${name}, and names the required one for an unsupported or unknown version`, () => {
      for (const version of supported) expect(requireVersion(name, version)).to.equal(version);
      for (const version of [...others, undefined]) {
        expect(() => requireVersion(name, version), version)
          .to.throw(needed)
          .with.property("code", "PROGRAM_UNSUPPORTED");
      }
    });
  }
});
