import { text } from "node:stream/consumers";
import type { Deployment } from "../../../../deploy/deployment";
import { listen, type Listening } from "../../../support/endpoints/loopback";

export interface Reply {
  readonly status: number;
  readonly text: string;
}

/** Responds to a request. Its body is empty unless it is a POST. */
export type Exchange = (url: string, body: string) => Promise<Reply>;

/** What a site learns later than the chain does. */
export interface Index {
  readonly quests: readonly object[];
  readonly collections: readonly object[];
}

/** Serves what the studio's commands ask of a site, and passes requests for layer 2 on. It accepts every upload. */
export function startStudioSite(deployment: Deployment, layer2: Exchange, index: () => Index): Promise<Listening> {
  const { chainId, contracts: deployed } = deployment.deploymentFile;
  const contracts = Object.fromEntries(Object.entries(deployed).map(([name, { address }]) => [name, address]));
  const onchain = { chains: [{ chainId, nativeSymbol: "BNB", gateway: contracts.Gateway }], tokens: [], contracts };
  const valueAt = ({ pathname, searchParams }: URL): unknown => {
    if (pathname === "/network") return { state: "ready", id: "test", chainId, rollup: contracts.Rollup, onchain };
    if (pathname === "/api/versions") return [{ all: [Number(searchParams.get("games"))] }];
    if (pathname.endsWith("/stats")) return { players: 0, tables: 0, itemsSold: 0, salesWei: "0" };
    return { quests: index().quests, rows: index().collections };
  };
  return listen(async (request, response) => {
    const { url = "" } = request;
    const body = await text(request);
    if (!url.startsWith("/rollup")) return response.end(JSON.stringify(valueAt(new URL(url, "http://site"))));
    const reply = await layer2(url, body);
    return response.writeHead(reply.status).end(reply.text);
  });
}

/** Reads the quests from the chain, in the form in which a site lists them. */
export async function questsOf({ games }: Deployment): Promise<readonly object[]> {
  const events = await games!.quests.queryFilter(games!.quests.filters.QuestDefined());
  return events.map(({ args: { terms } }) => ({
    item: `${terms.item}`,
    until: Number(terms.until),
    played: Number(terms.played),
    won: Number(terms.won),
    achievements: `${terms.achievements}`,
  }));
}
