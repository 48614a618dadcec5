import { relative, resolve, sep } from "node:path";
import type { Rule } from "eslint";

const ROOT = resolve(__dirname, "../..");
const SERVERS = /^(runtime|relayer|services|tasks|deploy)\//;

/** Something that the product implements once, and the code that would begin a second implementation. */
interface Mechanism {
  readonly message: string;
  readonly selectors: readonly string[];
  /** The files that are checked. The default is all that the rule is enabled for. */
  readonly within?: RegExp;
  /** The files and folders that may contain such code. */
  readonly homes: readonly string[];
}

const ATTEMPTS = "Identifier[name=/attempt|fail|tries|tried|retr|count/i]";
const PAUSE = "/Ms$|^(wait|pause|delay|backoff)/";
const NODE_HTTP = "ImportDeclaration[source.value=/^(node:)?http[s2]?$/][importKind='value']";
const DATABASE_CLOCK = "/clock_timestamp|julianday/";

const MECHANISMS: readonly Mechanism[] = [
  {
    message: "Use backoffMs from sdk/backoff.ts, which has jitter.",
    selectors: [
      `BinaryExpression[operator='**'][left.value=2]:has(${ATTEMPTS})`,
      `CallExpression[callee.property.name='pow'][arguments.0.value=2]:has(${ATTEMPTS})`,
      `AssignmentExpression[operator='*='][left.name=${PAUSE}]`,
      `AssignmentExpression[left.name=${PAUSE}] BinaryExpression[operator='*']:has(> Literal[value=2])`,
    ],
    homes: ["sdk/backoff.ts"],
  },
  {
    message: "Use sleep from sdk/sleep.ts, or node:timers/promises in code that browsers do not load.",
    selectors: ["NewExpression[callee.name='Promise'] > ArrowFunctionExpression[body.callee.name='setTimeout']"],
    homes: [],
  },
  {
    message: "Use ReconnectingSocket from sdk/transport/reconnectingSocket.ts, and list the new protocol in this rule.",
    selectors: [
      "NewExpression[callee.name='WebSocket']",
      "CallExpression[callee.name='socketAt']",
      "AssignmentExpression[left.property.name='onclose']",
    ],
    // These files create the sockets of one protocol each.
    homes: [
      "sdk/live/matchLink.ts",
      "sdk/nostr/relayLink.ts",
      "sdk/site/server.ts",
      "sdk/site/siteSocket.ts",
      "sdk/site/table/seatSocket.ts",
      "sdk/transport/webSocketServer.ts",
      "services/nostr/keyServerSockets.ts",
      "services/web/sequencerFeed.ts",
      "web/src/chain/changes.ts",
    ],
  },
  {
    message: "Send requests through runtime/http/httpRequest.ts, which honors the proxy and limits responses.",
    selectors: [
      "CallExpression[callee.name='fetch']",
      "Property[value.name='fetch']",
      "MemberExpression[object.name='globalThis'][property.name='fetch']",
      "ImportDeclaration[source.value=/^undici/]",
      `${NODE_HTTP} > :matches(ImportNamespaceSpecifier, ImportDefaultSpecifier)`,
      `${NODE_HTTP} > ImportSpecifier[imported.name=/^(request|get|Agent|connect)$/]`,
    ],
    within: SERVERS,
    // A tunnel needs the raw connection of an upgrade, and the probe a new connection each time.
    homes: ["runtime/http/outbound/", "services/web/socketTunnel.ts", "relayer/layer2/probe/ping.ts"],
  },
  {
    message: "Use LeaseTable and the database's clock from runtime/lease.",
    selectors: [
      `Literal[value=${DATABASE_CLOCK}]`,
      `TemplateElement[value.raw=${DATABASE_CLOCK}]`,
      "CallExpression[callee.property.name='set'][arguments.length=1] > ObjectExpression > Property[key.name=/^(holder|runner|lease)/]",
    ],
    within: SERVERS,
    homes: ["runtime/lease/"],
  },
];

/** ESLint rule that reports a new backoff, sleep, WebSocket client, server-side HTTP client or lease. */
export const mechanismsRule: Rule.RuleModule = {
  create(context) {
    const file = relative(ROOT, context.filename).replaceAll(sep, "/");
    const checked = MECHANISMS.filter(
      ({ within, homes }) => within?.test(file) !== false && !homes.some((home) => file.startsWith(home)),
    );
    const listeners = checked.flatMap(({ selectors, message }) =>
      selectors.map((selector) => [selector, (node: Rule.Node) => context.report({ node, message })] as const),
    );
    return Object.fromEntries(listeners);
  },
};
