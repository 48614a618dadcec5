import { server } from "../../chain/networkState";
import { useCachedQuery } from "../../chain/queries";
import { ask } from "../../../../sdk/site/server";
import { Badge, Title } from "../../ui/parts";
import { Values } from "./Events";
import { NotKnown } from "./parts";
import { rich, t } from "../../ui/language";

interface NotPostedProps {
  readonly what: string;
  /** Path of the same thing in the sequencer's API. */
  readonly path: string;
}

/** Shows what the sequencer has of something that the index has not. */
export function NotPosted({ what, path }: NotPostedProps) {
  const { value, failure } = useCachedQuery(path, () => ask<object>(server, path));
  if (value === undefined)
    return failure === undefined ? <p class="muted loading">{t("Loading…")}</p> : <NotKnown what={what} />;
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
