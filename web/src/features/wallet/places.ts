import { assetsOn, type WalletAsset } from "./assets";
import type { Found } from "../../chain/events";
import type { Site } from "../../chain/site";
import { t } from "../../ui/language";

/**
 * A location where an account can hold assets: a chain, or layer 2. Each is queried separately, so one that is
 * unavailable does not hide the others.
 */
export interface Place {
  readonly name: string;
  readonly isLayer2?: true;
  read(account: string): Promise<Found<WalletAsset>>;
}

export function placesOf(site: Site): readonly Place[] {
  return [
    {
      name: t("Layer 2"),
      isLayer2: true,
      read: async (account) => (await import("./layer2Assets")).assetsOnLayer2(site, account),
    },
    ...site.chains.map((chain): Place => ({ name: chain.name, read: (account) => assetsOn(site, chain, account) })),
  ];
}
