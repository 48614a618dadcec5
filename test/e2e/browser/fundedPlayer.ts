import { parseEther } from "ethers";
import type { Page } from "playwright-core";
import { AMPLE_GAS } from "../../../devnet/economy";
import { ACCOUNTS } from "../../../devnet/network";
import type { Playground } from "../../../devnet/site/playground";
import { mined } from "../../../sdk/chain/mined";
import { accountOf, balance, button, see } from "./holder";

/** Creates a passkey account that has `amount` BNB in one place, and nothing anywhere else. */
export async function signUpWith(
  page: Page,
  local: Playground,
  amount: string,
  place: "layer 1" | "layer 2",
): Promise<void> {
  await page.goto("/wallet");
  await button(page, "Sign in or sign up").click();
  await button(page, "Create account").click();
  const to = await accountOf(page);
  const value = parseEther(amount);
  const { home } = local.network;
  const faucet = home.account(ACCOUNTS.faucet);
  const { rollup } = home.deployment;
  if (rollup === undefined) throw new Error("not the home chain");
  const payment = { ...AMPLE_GAS, value: value + 2n * (await rollup.rollup.depositPrice()) };
  const sending =
    place === "layer 1"
      ? faucet.sendTransaction({ to, value })
      : rollup.vault.connect(faucet).deposit(0, value, to, 0, payment);
  await mined(sending);
  if (place === "layer 2") await see(balance(page, "Game balance"), `${amount} BNB`);
}
