import { MERKLE_AIRDROP } from "../../../../protocol/abi/merkleAirdrop";
import { VESTING } from "../../../../protocol/abi/vesting";
import type { AirdropClaim } from "../../../../protocol/token/airdrop";
import { ask } from "../../../../sdk/site/server";
import { listReaderOf } from "../../chain/batchedReads";
import { amountOf, gather, upTo, type Position } from "../../chain/position";
import type { Site } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { amountText, dayText, isSameAddress, momentText, exactText } from "../../ui/text";
import { t } from "../../ui/language";

/** Returns an account's COS vesting positions. */
export function vestingsOf(site: Site, account: string, now: bigint): Promise<readonly Position[]> {
  return gather(["Contributors", "Advisors", "Investors"] as const, async (group) => {
    const contract = site.contract(`${group}Vesting`, VESTING);
    if (!isSameAddress(await site.constant(contract, "owner"), account)) return [];
    const [from, cliff, until, held, due] = await Promise.all([
      site.constant(contract, "start"),
      site.constant(contract, "cliff"),
      site.constant(contract, "end"),
      balanceOf(site.cos, contract.address),
      contract.read("releasable(address)", [site.cos.address]),
    ]);
    const call = contract.call("release(address)", [site.cos.address]);
    const vesting: Position = {
      key: `vesting-${group}`,
      title: t("Vesting: {amount}", { amount: amountText(held, site.cos) }),
      holds: amountOf(held, site.cos),
      state:
        now < cliff
          ? t("Starts unlocking on {day}.", { day: dayText(cliff) })
          : t("Fully unlocked on {day}.", { day: dayText(until) }),
      lock: { from, until },
      action:
        due === 0n
          ? undefined
          : {
              label: t("Release {amount}", { amount: amountText(due, site.cos) }),
              call,
              terms: { arrives: exactText(due, site.cos) },
            },
    };
    return held === 0n ? [] : [vesting];
  });
}

/** Returns an account's unclaimed airdrops, based on the airdrop lists that the server has. */
export async function airdropsOf(site: Site, account: string, now: bigint): Promise<readonly Position[]> {
  const listed = await ask<readonly AirdropClaim[]>(site.server, `/airdrops/${account}`);
  if (listed.length === 0) return [];
  const contract = site.contract("MerkleAirdrop", MERKLE_AIRDROP);
  const reader = listReaderOf(site.home);
  return gather(upTo(await contract.read("roundCount")), async (round) => {
    const { root, start, end } = await contract.readWith(reader, "roundOf", [round]);
    const entry = listed.find((each) => each.root === root);
    if (entry === undefined || now >= end || (await contract.readWith(reader, "isClaimed", [round, entry.index]))) {
      return [];
    }
    const amount = amountText(BigInt(entry.amount), site.cos);
    const call = contract.call("claim", [round, entry.index, BigInt(entry.amount), entry.proof]);
    return [
      {
        key: `airdrop-${round}`,
        title: t("Airdrop: {amount}", { amount }),
        state:
          now < start
            ? t("Claim it between {time} and {time2}.", { time: momentText(start), time2: momentText(end) })
            : t("Claim it before {time}.", { time: momentText(end) }),
        action:
          now < start
            ? undefined
            : {
                label: t("Claim {amount}", { amount }),
                call,
                terms: { arrives: exactText(BigInt(entry.amount), site.cos) },
              },
      },
    ];
  });
}
