import { MaxUint256, Wallet, parseEther, toBeHex } from "ethers";
import { mined } from "../../../sdk/chain/mined";
import { AMPLE_GAS } from "../../economy";
import { ACCOUNTS } from "../../network";
import type { Seeding } from "../../seeding";

/** The example campaign's daily issuance. */
const DAILY_ISSUE = parseEther("2");
/** The example campaign's price ceiling, which equals the price of GOLD in its swap pool. */
const CEILING = parseEther("0.02");

/**
 * Creates and funds a payment rewards campaign for GOLD, locks some tokens in it and makes one payment. FROST gets no
 * campaign.
 */
export async function seedMining({ network: { home }, tokens, fund }: Seeding): Promise<void> {
  const operator = Wallet.createRandom(home.provider);
  const mining = home.deployment.mining?.connect(operator);
  if (mining === undefined) {
    throw new Error(
      "cannot create the sample rewards campaign, because ConsumptionMining is not deployed on the home chain",
    );
  }
  const cos = tokens.cos.home.connect(operator);
  const gold = tokens.gold.home.connect(operator);
  await fund(operator.address);
  for (const send of [
    () => mining.connect(home.account(ACCOUNTS.issuer)).create(gold, operator, DAILY_ISSUE, CEILING, AMPLE_GAS),
    () => cos.approve(mining, MaxUint256, AMPLE_GAS),
    () => gold.approve(mining, MaxUint256, AMPLE_GAS),
    () => mining.fund(gold, parseEther("80"), parseEther("10"), AMPLE_GAS),
    () => mining.lock(gold, parseEther("10"), AMPLE_GAS),
    () => mining.pay(gold, Wallet.createRandom(), parseEther("1200"), toBeHex(0, 16), AMPLE_GAS),
  ]) {
    await mined(send());
  }
}
