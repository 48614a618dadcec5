import { server } from "../../chain/networkState";
import { useCachedQuery } from "../../chain/queries";
import { ask } from "../../../../sdk/site/server";
import { Badge, Title } from "../../ui/parts";
import { Values } from "./Events";
import { NotKnown } from "./parts";
import { rich, t } from "../../ui/language";

interface NotPostedProps {
  readonly what: string;
  /** The path at which the sequencer's API serves the same object. */
  readonly path: string;
}

/** Shows the sequencer's unverified data for an object that the indexer does not have yet. */
export function NotPosted({ what, path }: NotPostedProps) {
  const { value, failure } = useCachedQuery(path, () => ask<object>(server, path));
  if (value === undefined) {
    return failure === undefined ? <p class="muted loading">{t("Loading…")}</p> : <NotKnown what={what} />;
  }
  return (
    <>
      <Title text={t("Not posted yet")} />
      <p>
        {rich(
          "{badge} The game server reports this, but it is not in an on-chain batch yet, so it is unverified. This page updates automatically.",
          { badge: <Badge word="sent" text={t("not posted")} /> },
        )}
      </p>
      <Values of={{ ...value, bytes: undefined }} chainId={0} />
    </>
  );
}
