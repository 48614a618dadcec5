import { ROLLUP_VAULT } from "../../../../protocol/abi/rollupVault";
import { listReaderOf } from "../../chain/batchedReads";
import { Contract, type Chain } from "../../chain/chain";
import { eventsOf } from "../../chain/events";
import { itemName } from "../../chain/itemName";
import { amountOf, gather, type Position } from "../../chain/position";
import { nativeTokenOf, type Site, type Token } from "../../chain/site";
import { amountText, exactText } from "../../ui/text";
import { t } from "../../ui/language";

/** Returns the funds that contracts on a chain owe to an account and hold until it withdraws them. */
export async function owedOn(site: Site, chain: Chain, account: string): Promise<readonly Position[]> {
  const nativeToken = [nativeTokenOf(chain)];
  const all = site.tokensOn(chain);
  const { contracts } = site;
  const payers: (readonly [address: string, tokens: readonly Token[], reason: string])[] = [
    [chain.gateway, nativeToken, t("Fees you earned by delivering messages.")],
  ];
  if (chain === site.home) {
    payers.push(
      [contracts.GameEngine, all, t("Payouts from on-chain games.")],
      [contracts.StateChannels, all, t("Payouts from state channel games.")],
      [contracts.Marketplace, all, t("Proceeds from the marketplace.")],
      [contracts.RevenueSplitter, all, t("Revenue from your games.")],
      [contracts.RollupVault, all, t("A layer 2 withdrawal that could not be delivered to you.")],
      [site.network.rollup, nativeToken, t("Reward for challenging an invalid batch.")],
    );
  }
  const amounts = gather(payers, ([address, tokens, state]) =>
    gather(tokens, async (token) => {
      // The vault's ABI works for all of these contracts, because they share the `Payouts` functions.
      const payer = new Contract(chain, address, ROLLUP_VAULT);
      const amount = await payer.readWith(listReaderOf(chain), "owed", [account, token.address]);
      const title = t("{amount} on {name}", { amount: amountText(amount, token), name: chain.name });
      const action = {
        label: t("Withdraw {amount}", { amount: amountText(amount, token) }),
        call: payer.call("withdraw", [token.address, account]),
        terms: { effect: state, arrives: exactText(amount, token) },
      };
      return amount === 0n
        ? []
        : [
            {
              key: `${chain.chainId}-${address}-${token.address}`,
              title,
              state,
              action,
              holds: amountOf(amount, token),
            },
          ];
    }),
  );
  return (await Promise.all([amounts, chain === site.home ? owedItems(site, account) : []])).flat();
}

async function owedItems(site: Site, account: string): Promise<readonly Position[]> {
  const vault = site.contract("RollupVault", ROLLUP_VAULT);
  const { rows } = await eventsOf(site, account, "ItemsOwed", 1);
  return gather([...new Set(rows.map(({ args }) => BigInt(args.id)))], async (id) => {
    const amount = await vault.readWith(listReaderOf(site.home), "owedItems", [account, id]);
    const title = `${amount} × ${await itemName(site, id)}`;
    const action = {
      label: t("Withdraw {title}", { title }),
      call: vault.call("withdrawOwedItems", [id, account]),
      terms: { arrives: title },
    };
    return amount === 0n
      ? []
      : [
          {
            key: `owed-${id}`,
            title,
            state: t("A layer 2 item withdrawal that could not be delivered to you."),
            action,
          },
        ];
  });
}
