import type { Migration } from "../../runtime/sql/migrate";

/**
 * All schema migrations, in order. Never edit a released migration, because a database at version n has already applied
 * the first n.
 */
export const MIGRATIONS: readonly Migration[] = [
  {
    name: "1.0",
    statements: [
      `create table lanes (
        id text primary key,
        source_chain_id bigint not null,
        source_gateway text not null,
        target_chain_id bigint not null,
        target_gateway text not null,
        cursor bigint,
        epoch bigint,
        header_interval bigint,
        unique (source_chain_id, source_gateway, target_chain_id, target_gateway)
      )`,
      `create table messages (
        lane text not null references lanes (id),
        seq bigint not null,
        packed text not null,
        leaf text not null,
        acc text not null,
        block bigint not null,
        transaction_hash text not null,
        primary key (lane, seq)
      )`,
      `create table results (
        lane text not null references lanes (id),
        idx bigint not null,
        first bigint not null,
        last bigint not null,
        failures text not null,
        payout text not null,
        acc text not null,
        block bigint not null,
        transaction_hash text not null,
        primary key (lane, idx),
        unique (lane, first),
        unique (lane, last)
      )`,
      `create table headers (
        lane text not null references lanes (id),
        digest text not null,
        source_block bigint not null,
        epoch bigint not null,
        to_seq bigint not null,
        acc text not null,
        ack_seq bigint not null,
        res_acc text not null,
        verified bigint not null,
        primary key (lane, digest)
      )`,
      `create unique index headers_verified on headers (lane, source_block) where verified = 1`,
      `create index headers_by_block on headers (lane, source_block)`,
      `create index headers_by_seq on headers (lane, to_seq, acc)`,
      `create index headers_unverified on headers (lane) where verified = 0`,
      `create index headers_by_ack on headers (lane, ack_seq, res_acc)`,
      `create table signed (
        signer text not null,
        scope text not null,
        kind text not null check (kind in ('block', 'to_seq', 'ack_seq', 'rotation')),
        key bigint not null,
        content text not null,
        primary key (signer, scope, kind, key)
      )`,
      `create table attestations (
        lane text not null,
        digest text not null,
        signer text not null,
        source_block bigint not null,
        signature text not null,
        own bigint not null,
        primary key (lane, digest, signer),
        foreign key (lane, digest) references headers (lane, digest)
      )`,
      `create index attestations_own on attestations (lane, own, source_block)`,
      `create index attestations_by_signer on attestations (lane, signer, source_block)`,
      `create table rotations (
        target_chain_id bigint not null,
        target_gateway text not null,
        digest text not null,
        signer text not null,
        epoch bigint not null,
        valid_until bigint not null,
        signers text not null,
        signature text not null,
        own bigint not null,
        primary key (target_chain_id, target_gateway, digest, signer)
      )`,
      `create index rotations_by_epoch on rotations (target_chain_id, epoch)`,
      `create table deliveries (
        lane text not null references lanes (id),
        key text not null,
        source_block bigint not null,
        in_seq bigint not null,
        ack_seq bigint not null,
        first bigint not null,
        last bigint not null,
        results bigint not null,
        status text not null check (status in ('planned', 'delivered', 'failed')),
        transaction_hash text,
        gas_used bigint,
        reason text,
        planned_at bigint not null,
        settled_at bigint,
        primary key (lane, key)
      )`,
      `create index deliveries_planned on deliveries (lane, planned_at) where status = 'planned'`,
      `create index deliveries_by_message on deliveries (lane, last)`,
      `create index deliveries_by_state on deliveries (lane, in_seq, ack_seq)`,
      `create table accounts (
        chain_id bigint not null,
        sender text not null,
        holder text,
        term bigint not null default 0,
        expires_at bigint,
        roles text,
        primary key (chain_id, sender)
      )`,
      `create table transactions (
        chain_id bigint not null,
        sender text not null,
        key text not null,
        to_address text not null,
        data text not null,
        value text not null,
        gas_limit bigint not null,
        nonce bigint not null,
        status text not null check (status in ('reserved', 'pending', 'mined', 'abandoned')),
        mined_hash text,
        mined_succeeded bigint,
        mined_block bigint,
        mined_gas_used bigint,
        created_at bigint not null,
        primary key (chain_id, sender, key),
        foreign key (chain_id, sender) references accounts (chain_id, sender)
      )`,
      `create unique index transactions_open_nonce on transactions (chain_id, sender, nonce)
        where status in ('reserved', 'pending')`,
      `create index transactions_by_status on transactions (chain_id, sender, status, nonce)`,
      `create index transactions_by_nonce on transactions (chain_id, sender, nonce)`,
      `create table transaction_attempts (
        hash text primary key,
        chain_id bigint not null,
        sender text not null,
        key text not null,
        idx bigint not null,
        raw text not null,
        nonce bigint not null,
        kind text not null check (kind in ('call', 'noop')),
        max_fee_per_gas text not null,
        max_priority_fee_per_gas text not null,
        max_fee_per_blob_gas text,
        created_at bigint not null,
        unique (chain_id, sender, key, idx),
        foreign key (chain_id, sender, key) references transactions (chain_id, sender, key)
      )`,
      `create index transaction_attempts_by_nonce on transaction_attempts (chain_id, sender, nonce)`,
      `create table watched_channels (
        chain_id bigint not null,
        contract text not null,
        channel_id text not null,
        version text not null,
        challenge_seconds bigint not null,
        response text not null,
        check_at bigint not null,
        ended_at bigint,
        stored_at bigint not null,
        responses bigint not null,
        primary key (chain_id, contract, channel_id)
      )`,
      `create index watched_channels_due on watched_channels (chain_id, contract, check_at)`,
      `create table rollup_queue_entries (
        chain_id bigint not null,
        rollup text not null,
        number bigint not null,
        entry text not null,
        primary key (chain_id, rollup, number)
      )`,
      `create table rollup_queues (
        chain_id bigint not null,
        rollup text not null,
        block bigint not null,
        primary key (chain_id, rollup)
      )`,
      `create table rollup_signed (
        chain_id bigint not null,
        rollup text not null,
        signer text not null,
        number bigint not null,
        batch_hash text not null,
        primary key (chain_id, rollup, signer, number)
      )`,
      `create table rollup_certificates (
        chain_id bigint not null,
        rollup text not null,
        batch_hash text not null,
        epoch bigint not null,
        signer text not null,
        number bigint not null,
        signature text not null,
        own bigint not null,
        primary key (chain_id, rollup, batch_hash, epoch, signer)
      )`,
      `create index rollup_certificates_by_number on rollup_certificates (chain_id, rollup, number)`,
      `create table rollup_proofs (
        chain_id bigint not null,
        rollup text not null,
        batch_hash text not null,
        prover text not null,
        segment bigint not null,
        salt text not null,
        primary key (chain_id, rollup, batch_hash, prover)
      )`,
      `create table transaction_blobs (
        chain_id bigint not null,
        sender text not null,
        key text not null,
        idx bigint not null,
        content text not null,
        commitment text not null,
        proof text not null,
        primary key (chain_id, sender, key, idx),
        foreign key (chain_id, sender, key) references transactions (chain_id, sender, key)
      )`,
      `create table followed_epochs (
        chain_id bigint not null primary key,
        trusted_block text not null,
        number bigint not null,
        hash text not null
      )`,
      `create table write_checks (id bigint primary key, count bigint not null)`,
      `create table unproven_logs (
        lane text not null references lanes (id),
        first_block bigint not null,
        last_block bigint not null,
        logs text not null,
        primary key (lane, first_block)
      )`,
      `create table rollup_codes (
        chain_id bigint not null,
        rollup text not null,
        address text not null,
        code text not null,
        primary key (chain_id, rollup, address)
      )`,
    ],
  },
  {
    name: "evidence",
    statements: [
      `create table evidence (
        validator text primary key,
        offense text not null,
        statements text not null,
        excerpt text,
        own bigint not null,
        status text not null check (status in ('open', 'slashed', 'expired')),
        found_at bigint not null,
        closed_at bigint
      )`,
      `create table evidence_candidates (
        signer text not null,
        origin text not null check (origin in ('peer', 'chain')),
        digest text not null,
        kind text not null check (kind in ('header', 'rotation', 'certificate')),
        statement text not null,
        seen_at bigint,
        checked_at bigint,
        primary key (signer, origin, digest)
      )`,
      `create table evidence_cursors (chain_id bigint primary key, block bigint not null)`,
    ],
  },
  {
    name: "BLS keys of followed epochs",
    statements: [`alter table followed_epochs add column bls_keys text not null default '[]'`],
  },
  {
    name: "balance samples",
    statements: [
      `create table balance_samples (
        chain_id bigint not null,
        account text not null,
        sampled_at bigint not null,
        balance text not null,
        primary key (chain_id, account, sampled_at)
      )`,
    ],
  },
  {
    name: "retention",
    statements: [
      `create table watermarks (series text primary key, position bigint not null)`,
      `create table settlements (
        series text not null,
        time bigint not null,
        position bigint not null,
        primary key (series, time)
      )`,
      `alter table rollup_proofs add column number bigint not null default 0`,
      `create index signed_by_position on signed (scope, kind, key)`,
      `create index rollup_signed_by_number on rollup_signed (chain_id, rollup, number)`,
      `create index deliveries_by_block on deliveries (lane, source_block)`,
    ],
  },
  {
    name: "scheduled calls",
    statements: [
      `create table schedules (
        chain_id bigint not null,
        manager text not null,
        searched_to bigint not null,
        gap_from bigint,
        gap_to bigint,
        calls text not null,
        primary key (chain_id, manager)
      )`,
    ],
  },
  {
    name: "sender handovers",
    statements: [
      `alter table accounts add column handovers bigint not null default 0`,
      `alter table accounts add column handed_over_at bigint not null default 0`,
      `create table sender_statuses (
        chain_id bigint not null,
        sender text not null,
        process text not null,
        roles text not null,
        failing text not null,
        block bigint,
        handovers bigint not null,
        expires_at bigint not null,
        primary key (chain_id, sender, process)
      )`,
    ],
  },
  {
    // A batch consists mostly of signatures. PostgreSQL would try to compress it, and then discard the result.
    name: "uncompressed transactions",
    only: "postgres",
    statements: [
      `alter table transactions alter column data set storage external`,
      `alter table transaction_attempts alter column raw set storage external`,
    ],
  },
  {
    name: "transaction costs",
    statements: [
      `create table transaction_costs (
        chain_id bigint not null,
        sender text not null,
        nonce bigint not null,
        hash text not null,
        mined_at bigint not null,
        outcome text not null check (outcome in ('succeeded', 'reverted', 'noop')),
        gas text not null,
        blob_gas text not null,
        l1_fee text not null,
        value text not null,
        primary key (chain_id, sender, nonce)
      )`,
      `create index transaction_costs_by_time on transaction_costs (chain_id, sender, mined_at, nonce)`,
    ],
  },
];
