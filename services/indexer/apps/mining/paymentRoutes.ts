import { pageOf } from "../../../../protocol/api/indexerApi";
import { minPaymentSchema, paymentSchema } from "../../../../protocol/apps/mining/paymentsApi";
import { paymentsTo } from "./paymentHandlers";
import { eventsOf } from "../../api/queries/events";
import { PAGING, PARAMETER, route, type Route } from "../../route";

/** The GET routes for payments to shops. */
export const PAYMENT_ROUTES: readonly Route[] = [
  route({
    path: "/payments",
    summary: "List COS payments to a shop, newest first",
    cost: "stored",
    input: { payee: PARAMETER.address, minAmount: minPaymentSchema.default("0"), ...PAGING },
    output: pageOf(paymentSchema),
    async handler({ store }, { payee, minAmount, ...paging }) {
      const { rows, next } = await eventsOf(store, { subject: paymentsTo(payee, minAmount) }, paging);
      return { rows: rows.map((event) => paymentSchema.parse({ ...event, ...event.args })), next };
    },
  }),
];
