import { expect } from "chai";
import { CONTRACT_ERRORS } from "../../protocol/allContractErrors";
import { explainRevert } from "../../web/src/chain/explain";
import { Reverted } from "../../web/src/chain/reverted";
import { setLanguage } from "../../web/src/ui/language";

describe("Web app: explainRevert", () => {
  const [means = "", remedy = "", operatorHint = ""] = CONTRACT_ERRORS.EnforcedPause ?? [];
  afterEach(() => setLanguage("en-GB", {}));

  it("shows the error's meaning and remedy from the error catalog, without the hint for operators", () => {
    const text = explainRevert(new Reverted("EnforcedPause"), CONTRACT_ERRORS).toLowerCase();
    expect(text).to.contain(means).and.contain(remedy).and.not.contain(operatorHint);
  });

  it("translates the meaning and the remedy separately", () => {
    setLanguage("zh-Hans", { [means]: "已暂停", [remedy]: "请重试", "{means}. {remedy}.": "{means}。{remedy}。" });
    expect(explainRevert(new Reverted("EnforcedPause"), CONTRACT_ERRORS)).to.equal("已暂停。请重试。");
  });

  it("shows the same sentence for an error without an explanation as for one without a name", () => {
    const text = explainRevert(new Reverted("InvalidShortString"), CONTRACT_ERRORS);
    expect(text).to.equal(new Reverted(undefined).message).and.not.contain("InvalidShortString");
  });
});
