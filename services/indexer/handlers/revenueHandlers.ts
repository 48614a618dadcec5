import type { GameEngineAbi } from "../../../protocol/abi/gameEngine";
import type { MarketplaceAbi } from "../../../protocol/abi/marketplace";
import type { UnforwardedRevenue } from "../../../protocol/api/indexerApi";
import { readAssetId } from "../../../protocol/game/assetId";
import type { Changes } from "../changes";
import { plus } from "../entities";
import type { Handlers } from "./handler";

type Holding = Omit<UnforwardedRevenue, "amount">;

/**
 * Adds `change` to the revenue that a contract holds for a game. A session's rake can be applied after the later event
 * that forwards it, so the sum may be negative until all updates are applied.
 */
function addRevenue(changes: Changes, holding: Holding, change: bigint): void {
  if (change === 0n) return;
  const { contract, token, gameId } = holding;
  const rankId = (amount: string): string => `${contract}:${token}:${amount.padStart(78, "0")}:${gameId}`;
  changes.update("unforwarded", `${contract}:${token}:${gameId}`, (before) => {
    const amount = plus(before, change);
    if (before !== undefined) changes.set("unforwardedRank", rankId(before), undefined);
    if (BigInt(amount) > 0n) changes.set("unforwardedRank", rankId(amount), { ...holding, amount });
    return amount === "0" ? undefined : amount;
  });
}

/** Event handlers that track the rake that `GameEngine` has not forwarded yet. */
export const RAKE_HANDLERS: Handlers<GameEngineAbi> = {
  SessionCreated({ changes, text, args }) {
    changes.set("engineSession", text("sessionId"), { gameId: text("gameId"), token: args.settings.token });
  },
  SessionVoided: ({ changes, text }) => changes.set("engineSession", text("sessionId"), undefined),
  SessionSettled({ changes, text }) {
    changes.update("engineSession", text("sessionId"), (session) => {
      if (session !== undefined) addRevenue(changes, { contract: "GameEngine", ...session }, BigInt(text("rake")));
      return undefined;
    });
  },
  RakeCredited({ changes, text }) {
    const holding: Holding = { contract: "GameEngine", gameId: text("gameId"), token: text("token") };
    addRevenue(changes, holding, -BigInt(text("amount")));
  },
};

/** Event handlers that track the fees that `Marketplace` has not forwarded yet. */
export const FEE_HANDLERS: Handlers<MarketplaceAbi> = {
  OrderFilled({ changes, text }) {
    const item = readAssetId(BigInt(text("id")));
    if (item === undefined) return;
    const holding: Holding = { contract: "Marketplace", gameId: `${item.gameId}`, token: text("token") };
    addRevenue(changes, holding, BigInt(text("fee")));
  },
  FeesCredited({ changes, text }) {
    const holding: Holding = { contract: "Marketplace", gameId: text("gameId"), token: text("token") };
    addRevenue(changes, holding, -BigInt(text("amount")));
  },
};
