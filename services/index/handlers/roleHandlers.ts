import { Interface } from "ethers";
import type { Role } from "../facts";
import type { Handlers, Occurrence } from "./handler";

/** Events and administration of OpenZeppelin's `AccessManager`. */
export const ACCESS_MANAGER = new Interface([
  "event OperationCanceled(bytes32 indexed operationId, uint32 indexed nonce)",
  "event OperationExecuted(bytes32 indexed operationId, uint32 indexed nonce)",
  "event OperationScheduled(bytes32 indexed operationId, uint32 indexed nonce, uint48 schedule, address caller, address target, bytes data)",
  "event RoleAdminChanged(uint64 indexed roleId, uint64 indexed admin)",
  "event RoleGrantDelayChanged(uint64 indexed roleId, uint32 delay, uint48 since)",
  "event RoleGranted(uint64 indexed roleId, address indexed account, uint32 delay, uint48 since, bool newMember)",
  "event RoleGuardianChanged(uint64 indexed roleId, uint64 indexed guardian)",
  "event RoleLabel(uint64 indexed roleId, string label)",
  "event RoleRevoked(uint64 indexed roleId, address indexed account)",
  "event TargetAdminDelayUpdated(address indexed target, uint32 delay, uint48 since)",
  "event TargetClosed(address indexed target, bool closed)",
  "event TargetFunctionRoleUpdated(address indexed target, bytes4 selector, uint64 indexed roleId)",
  "function grantRole(uint64 roleId, address account, uint32 executionDelay)",
  "function revokeRole(uint64 roleId, address account)",
  "function setTargetFunctionRole(address target, bytes4[] selectors, uint64 roleId)",
  "function updateAuthority(address target, address newAuthority)",
]);

const BUILT_IN: Readonly<Record<string, string>> = { 0: "ADMIN", [`${2n ** 64n - 1n}`]: "PUBLIC" };
/** Digits that are kept of a scheduled call. */
const CALL_DIGITS = 2_050;

function change({ changes, chainId, text }: Occurrence, part: (role: Role) => Partial<Role>): void {
  const id = text("roleId");
  changes.update("role", `${chainId}:${id}`, (role = { name: BUILT_IN[id] ?? `role ${id}`, holders: [] }) => ({
    ...role,
    ...part(role),
  }));
}

const others = ({ holders }: Role, { text }: Occurrence) =>
  holders.filter(({ account }) => account !== text("account"));

const unschedule = ({ changes, chainId, text }: Occurrence): void =>
  changes.set("scheduled", `${chainId}:${text("operationId")}`, undefined);

export const ROLE_HANDLERS: Handlers = {
  RoleLabel: (event) => change(event, () => ({ name: event.text("label") })),
  RoleGranted(event) {
    const holder = {
      account: event.text("account"),
      delaySeconds: event.number("delay"),
      since: event.number("since"),
    };
    change(event, (role) => ({ holders: [...others(role, event), holder] }));
  },
  RoleRevoked: (event) => change(event, (role) => ({ holders: others(role, event) })),
  TargetFunctionRoleUpdated(event) {
    const { changes, chainId, text } = event;
    change(event, () => ({}));
    changes.set("permission", `${chainId}:${text("target")}:${text("selector")}`, text("roleId"));
  },
  OperationScheduled({ changes, chainId, text, number }) {
    const call = { caller: text("caller"), target: text("target"), data: text("data").slice(0, CALL_DIGITS) };
    changes.set("scheduled", `${chainId}:${text("operationId")}`, { ...call, from: number("schedule") });
  },
  OperationExecuted: unschedule,
  OperationCanceled: unschedule,
};
