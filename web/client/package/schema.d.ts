// Made by generate.mjs from the description of the API. Do not edit.
/** A pin adds the member pinned, and the releases whose new values it hides. */
export interface Pin {}
type Since<Release, Value> = keyof Pin extends never ? never : Release extends keyof Pin ? never : Value;
type CoinPrice = keyof Pin extends never ? { price_wei: string } : unknown;
export interface paths {
    "/v1/archives": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List uploaded archives */
        get: operations["listArchives"];
        put?: never;
        /**
         * Import a video from an exported CAR archive; it is not published
         * @description Imports the archive in one request. To be able to resume after an interruption, upload the CAR in pieces instead: `POST /v1/uploads` with `filetype` application/vnd.ipld.car, then `POST /v1/archives/{archive}:import`.
         */
        post: operations["importVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/archives/{archive}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the state of an uploaded archive and the result of its import */
        get: operations["getArchive"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/archives/{archive}:import": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Import a completely uploaded archive
         * @description The import runs in the background. Repeating the request while it runs changes nothing.
         */
        post: operations["importArchive"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/recipient": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the key to which other origins seal content keys for this origin */
        get: operations["getRecipient"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/audit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read the audit log, newest first */
        get: operations["listAudit"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/captions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the captions of a video */
        get: operations["listCaptions"];
        put?: never;
        /** Add captions to a video, also to one that is published or not ready yet */
        post: operations["addCaptions"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/captions:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Read a file of captions as adding it would, and save nothing */
        post: operations["readCaptions"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/captions/{captions}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download captions as WebVTT */
        get: operations["getCaptions"];
        /** Replace captions. Without a body, only the language and the label change */
        put: operations["setCaptions"];
        post?: never;
        /** Remove captions */
        delete: operations["removeCaptions"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/transcription": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the state of the latest request for generated captions. It is kept for 30 days after its end */
        get: operations["getTranscription"];
        put?: never;
        /**
         * Generate captions from a video's sound
         * @description The sound goes to the origin's transcription server. The video need not be ready yet. After a failure, a request in the same language continues where that was.
         */
        post: operations["startTranscription"];
        /** Stop generating captions, and forget the request. Captions that it has added stay */
        delete: operations["cancelTranscription"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/transcription": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get whether captions can be generated, and who hears the sound */
        get: operations["getTranscriptionSettings"];
        /** Set whether all new videos get generated captions */
        put: operations["setTranscriptionSettings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cards": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the connected Stripe account, without its key */
        get: operations["getCards"];
        /**
         * Connect a Stripe account, or replace its key
         * @description The origin checks the permissions of the key, and registers its webhook at Stripe.
         */
        put: operations["connectCards"];
        post?: never;
        /** End all sales by card, and forget the key. Later refunds and disputes do not end passes */
        delete: operations["disconnectCards"];
        options?: never;
        head?: never;
        /**
         * Change the options that hold for all sales by card
         * @description Those that are turned on are tested against the account first. If one fails, none changes.
         */
        patch: operations["updateCards"];
        trace?: never;
    };
    "/v1/passes/{contract}/card_sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the sales by card of a pass, with their income and members */
        get: operations["listCardSales"];
        put?: never;
        /**
         * Sell a pass by card, and make that the link of its offer
         * @description Repeating the request returns the same sale. A pass can have four prices at a time.
         */
        post: operations["sellByCard"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/card_sales/{sale}:end": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** End a sale by card. Its members go on paying its price */
        post: operations["endCardSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/card_orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the orders that were paid by card, newest first */
        get: operations["listCardOrders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/card_orders/{order}:refund": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund an order, or a member's last payment. That ends its subscription, and its pass unless another order pays for that
         * @description If its attention is `replaced`, only the unused time is refunded.
         */
        post: operations["refundCardOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/card_orders/{order}:settle": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Read an order from Stripe now, and try again to fulfil it */
        post: operations["settleCardOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/card_orders/{order}:stopRenewing": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Stop charging a member, who keeps the time that is paid for
         * @description The subscription ends with its period, or at once if an invoice is unpaid.
         */
        post: operations["stopRenewingCardOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:stopRenewals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Stop charging all present members of a pass, who keep the time that is paid for. Its prices stay on sale
         * @description The work goes on in the background, also after a restart, until members.stopping of its sales by card is 0.
         */
        post: operations["stopRenewals"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/card_orders/{order}:dismiss": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Note that what an order needs attention for has been dealt with */
        post: operations["dismissCardOrder"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/chains": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the chains that gates may name */
        get: operations["listChains"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/chapters:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Read a list of chapters without saving it */
        post: operations["readChapters"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/chapters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Replace the chapters of a video with those of a list */
        put: operations["setChapters"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/checks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the state of the chain, the paying account, cards, email, backups, videos, nodes and alerts */
        get: operations["getChecks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/checks:retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Repeat failed calls to Stripe, waiting emails and a failed backup now
         * @description The work runs in the background. A second request within ten seconds does nothing.
         */
        post: operations["retryChecks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/alerts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the addresses that are emailed when a check fails */
        get: operations["getAlerts"];
        /** Replace the addresses that are emailed when a check fails */
        put: operations["setAlerts"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/alerts:test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Queue a test email to each address for alerts */
        post: operations["testAlerts"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/claim_links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List orders, newest first and without their links */
        get: operations["listClaimLinks"];
        put?: never;
        /**
         * Get the claim link of an order
         * @description The same order gets the same link, and a cancelled one stays cancelled unless `again` is set.
         */
        post: operations["createClaimLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/claim_links:import": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get a claim link for each person or order of a list, as CSV */
        post: operations["importClaimLinks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/claim_links:cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel an order: end its link, take its pass back, and refund a payment by card
         * @description The order need not have a link yet. The answer waits up to three seconds for the transaction.
         */
        post: operations["cancelClaimLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/claim_links:replace": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * End an order's link, and get a new one
         * @description If the pass was claimed, whoever uses the new link gets it from the lost passkey or wallet.
         */
        post: operations["replaceClaimLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/claim_links:mail": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send an order's link by email, also if it was sent before or was replaced */
        post: operations["mailClaimLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claim_links:reissue": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Give new links to the orders whose links were revoked, and email them
         * @description Cancel the orders that a thief has made first.
         */
        post: operations["reissueClaimLinks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/claim_links:erase": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Erase the name, the address and the id of an order that nobody has claimed
         * @description Its link keeps working. For a claimed order, erase the wallet.
         */
        post: operations["eraseClaimLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:setRecovery": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Switch recovery by email on or off for a collection
         * @description With it, whoever reads a buyer's mailbox can move their pass from one passkey to another.
         */
        post: operations["setRecovery"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:setEmailLogin": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Let new passes of a collection go to email accounts, or not
         * @description The origin holds the keys of these accounts. Passes that are in one stay there, and keep working.
         */
        post: operations["setEmailLogin"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/node_invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List invitations for machines */
        get: operations["listNodeInvitations"];
        put?: never;
        /**
         * Invite a machine to join the cluster
         * @description The answer has the code for `streamgate join`. It works once, unless it is reusable.
         */
        post: operations["inviteNode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/node_invitations/{invitation}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revoke an invitation
         * @description A node that has used the invitation stays in the cluster.
         */
        delete: operations["revokeNodeInvitation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cluster:rotateGossipKey": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Rotate the gossip keys, or finish a rotation
         * @description Without finish, every node receives a new key and then encrypts with it. The old keys can still be read, so that missing nodes can come back. With finish, all nodes discard the old keys. Repeating the request continues an interrupted rotation.
         */
        post: operations["rotateGossipKey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/dns:explain": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Explain which edges a client gets */
        get: operations["explainDNS"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the contracts that gates name */
        get: operations["listContracts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts:lookup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find the contract that an address, a link to a marketplace or a name means
         * @description Links are parsed, never fetched. Names are those of the contracts that gates name here. All chains are read at once, for 3 s at most.
         */
        get: operations["lookUpContract"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts/{contract}/holders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the holders of a contract's tokens, or of one token, with their balances */
        get: operations["listHolders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts/{contract}/holders/{wallet}/history": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a wallet's transfers of a contract, newest first */
        get: operations["listHolderHistory"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/contracts/{contract}/transfers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a contract's transfers, newest first */
        get: operations["listTransfers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/tokens": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an ERC-721 contract's tokens and their owners */
        get: operations["listTokens"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/tokens/{token}/history": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a token's transfers, newest first */
        get: operations["listTokenHistory"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/customers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List customers
         * @description One customer is one email address. Passes without an address belong to the customer who has their wallet.
         */
        get: operations["listCustomers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/customers/{customer}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a customer, with the videos that they have watched, their history, and whether they can watch */
        get: operations["getCustomer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/customers:export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download customers as CSV, with a line for each of their passes */
        get: operations["exportCustomers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/customers/{customer}:signOut": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Sign all devices out of a customer's email account, and stop what plays on them */
        post: operations["signOutCustomer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/earnings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Read payments, refunds and disputes by month and currency
         * @description Amounts are what buyers were charged, including any tax and before Stripe's fees. Months begin at 00:00 UTC.
         */
        get: operations["getEarnings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/earnings:export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download earnings as CSV */
        get: operations["exportEarnings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read what happened to videos and viewers, newest first, or follow it */
        get: operations["listEvents"];
        put?: never;
        post?: never;
        /** Erase a wallet from this origin: its events and links, and its address in the audit log. After 503, call again to continue */
        delete: operations["eraseEvents"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/gate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a video's gate as it was set */
        get: operations["getGate"];
        /**
         * Set a video's gate
         * @description Running sessions are checked against the new gate. The field of an error is a JSON pointer into the gate. A watcher checks the contracts; a contract of another kind than its rule expects is refused. If no watcher can check now, the gate is set and the answer has warnings.
         */
        put: operations["putGate"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gates:explain": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Explain a gate's answer for a wallet, now or at a block
         * @description The answer has the rules and reads behind it, and the events that would end the right. If the provider has pruned the state of the block, the answer is 422 and says what to do.
         */
        post: operations["explainGate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gates:decide": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Check up to 1,000 wallets against a gate, all at the same block of each chain */
        post: operations["decideGateForMany"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gates:estimate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Estimate a gate's answer for many wallets from the index, as of a block */
        post: operations["estimateGate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gates:count": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Count the wallets that a gate lets in now
         * @description Counts the wallets that hold or rent what the gate asks for, and those on its lists. A contract that no gate has named yet is indexed for half an hour: repeat the request while counting is true.
         */
        post: operations["countGate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gates:compare": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Count the videos that a gate would open to more people, if it replaced theirs
         * @description It compares the rules and reads no chain, so a new way in counts even if nobody has it yet.
         */
        post: operations["compareGate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos:countLoss": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Count the paying customers from whom a change would take a video. It changes nothing */
        post: operations["countLoss"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/gates:describe": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Say in words whom a gate lets in */
        post: operations["describeGate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/grants": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List what gives access or directs money
         * @description The list has the kinds that the caller's scopes cover. With created_by, it shows what a removal will affect, and afterwards what remains.
         */
        get: operations["listGrants"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/grants/{kind}/{grant}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * End one grant
         * @description It needs the write scope of the kind. Members and nodes are removed with their own calls. A Stripe account stays connected, with its checkouts paused.
         */
        delete: operations["endGrant"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/grants/{kind}/{grant}:confirm": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Keep a grant that directs money
         * @description The caller becomes its creator, so revoking what its earlier creator made spares it. A paused Stripe account resumes its checkouts.
         */
        post: operations["confirmGrant"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/grants/{kind}/{grant}:adopt": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Take over a key, a webhook or an address for alerts, also a suspended one
         * @description The caller becomes its creator. A key or a webhook gets a new secret, and the old one stops working at once.
         */
        post: operations["adoptGrant"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/grants:revoke": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * End everything that a member or key made, including keys, webhooks, unused claim links and what directs money
         * @description Members, nodes, linked wallets and the calling key stay, as do kinds for which the caller lacks the write scope.
         */
        post: operations["revokeGrants"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List API keys */
        get: operations["listKeys"];
        put?: never;
        /**
         * Make an API key
         * @description The secret is not stored, so an Idempotency-Key has no effect. A test key only sees videos that were made with test keys, and gates can only name test networks.
         */
        post: operations["createKey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/keys/{key}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * End an API key
         * @description Its invitations, links, node codes, previews and viewer sessions end. Its keys and webhooks remain; GET /v1/grants lists them.
         */
        delete: operations["endKey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/nodes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the cluster's nodes as this origin sees them */
        get: operations["listNodes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/nodes/{node}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a node and its status */
        get: operations["getNode"];
        put?: never;
        post?: never;
        /**
         * Remove a node from the cluster
         * @description All nodes refuse the removed node's certificates, on open connections too, and the gossip key is replaced. Nodes that have not confirmed the removal are told until they do; repeat the request to see the state. The node that answers and the last origin cannot be removed.
         */
        delete: operations["removeNode"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/nodes/{node}:drain": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Drain a node: send its viewers to other edges
         * @description The cluster keeps the drain, also through a crash. An orderly restart ends it, unless the node has been down since the request. A node that is away drains when it returns.
         */
        post: operations["drainNode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/nodes/{node}:undrain": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** End the draining of a node */
        post: operations["undrainNode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/nodes/{node}:setWeight": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Set the share of the nearby viewers that an edge gets
         * @description An edge that is away gets the weight when it returns.
         */
        post: operations["setNodeWeight"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/nodes/{node}:replaceCertificate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace and revoke a node's public certificate
         * @description For a private key that others may know. The node gets a public certificate with a new key from its certificate authority, then has the old one revoked. The answer comes when both are done, or is 503 after 25 s while the node continues. It is 409 if the node has no certificate from an authority.
         */
        post: operations["replaceCertificate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the collections of passes that were made here, newest first */
        get: operations["listPasses"];
        put?: never;
        /** Make a collection of passes that the operator pays for */
        post: operations["createPasses"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes:adopt": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Manage a collection again that a restore has lost
         * @description The operator's key must have sent its deployment, or this origin must have prepared it. Roles in the contract prove nothing. A collection that is known stays as it is, unless its duration and supply are not on record.
         */
        post: operations["adoptPasses"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Deploy a failed collection again, at the same address
         * @description A collection in any other state is returned unchanged.
         */
        post: operations["retryPasses"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:give": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Give a pass to each wallet of a list
         * @description Wallets that were given one already are left out. What the operator's daily limit does not cover follows the next day.
         */
        post: operations["givePasses"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/wallets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List what became of each pass */
        get: operations["givenPasses"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a pass, and the videos whose gates name it */
        get: operations["getPass"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:setProfile": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace what wallets and marketplaces read about a collection
         * @description The operator's key writes it to the chain. Collections from before release 0.5 have no profile.
         */
        post: operations["setPassProfile"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/picture": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the picture of a pass */
        get: operations["getPassPicture"];
        /** Set the picture that the studio, claim links and wallets show for a pass */
        put: operations["setPassPicture"];
        post?: never;
        /** Remove the picture of a pass */
        delete: operations["removePassPicture"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/holders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List who has the passes of a contract, by token id */
        get: operations["listPassHolders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:renew": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Extend a pass that expires
         * @description An expired pass counts from now. Send an Idempotency-Key, because each call extends the pass again.
         */
        post: operations["renewPass"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}:takeBack": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Take a pass back, which burns it and refunds a payment by card */
        post: operations["takeBackPass"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/wallets:getNames": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get what the team calls some wallets */
        post: operations["getWalletNames"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/wallets:setNames": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Name wallets. Only the team sees the names */
        post: operations["setWalletNames"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the sales of a pass: those that were made here, and those that its videos offer */
        get: operations["listPassSales"];
        put?: never;
        /**
         * Sell passes of a collection that was made here
         * @description The operator's key lets the sale mint, and deploys it unless by_wallet is set. Offer it once it is open.
         */
        post: operations["sellPasses"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/sales/{sale}:offer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Offer a sale with each video that its passes help to open, including later ones */
        post: operations["offerPassSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passes/{contract}/sales/{sale}:end": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** End a sale with the operator's key, and remove it from the offers. Its money can still be collected */
        post: operations["endPassSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passkeys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the caller's passkeys
         * @description Only members have any.
         */
        get: operations["listPasskeys"];
        put?: never;
        /**
         * Add a passkey to the calling member
         * @description It must be created on the studio's page, for a challenge from POST /v1/login/passkey/challenge.
         */
        post: operations["addPasskey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/passkeys/{passkey}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Remove one of the caller's passkeys
         * @description A member without a wallet cannot remove the last one that works here.
         */
        delete: operations["removePasskey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/members/{member}:recover": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Make a link with which a member creates a new passkey, or links an account for single sign-on
         * @description Their passkeys and their linked account end at once, as do their sessions at this origin. The caller needs all scopes of the member's role.
         */
        post: operations["recoverMember"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the balance, today's budget and the waiting steps on each chain, with warnings */
        get: operations["getPayments"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/whoami": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the identity of the caller */
        get: operations["whoami"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/members": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List members */
        get: operations["listMembers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/members/{member}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Remove a member
         * @description Their invitations, links, node codes, previews and sessions end. Their keys and webhooks remain; GET /v1/grants lists them.
         */
        delete: operations["removeMember"];
        options?: never;
        head?: never;
        /**
         * Change a member
         * @description Nobody can give a role with more rights than their own. The last owner keeps that role. A demotion ends the invitations, links, node codes, previews and viewer sessions that the new role could not make.
         */
        patch: operations["updateMember"];
        trace?: never;
    };
    "/v1/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List open invitations */
        get: operations["listInvitations"];
        put?: never;
        /**
         * Invite somebody
         * @description The URL is not stored, so an Idempotency-Key has no effect.
         */
        post: operations["createInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/invitations/{invitation}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Revoke an invitation */
        delete: operations["revokeInvitation"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login_links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Make a link that signs in to the studio
         * @description Whoever opens the link within five minutes is signed in as the caller. Keys cannot make one.
         */
        post: operations["createLoginLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/poster": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the poster that everybody sees */
        get: operations["getPoster"];
        /** Set the poster that everybody sees: your own picture or a frame of the video */
        put: operations["setPoster"];
        post?: never;
        /** Go back to the automatic poster */
        delete: operations["resetPoster"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/frame": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a frame of a packaged video, to see it before making it the poster */
        get: operations["getFrame"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/releases": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List what each node runs and has staged */
        get: operations["listReleases"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/rollouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the last 20 rollouts, newest first */
        get: operations["listRollouts"];
        put?: never;
        /**
         * Start a rollout of a staged release
         * @description The rollout continues in the background, and undoes itself if the release is bad. The answer is 409 if the cluster is not ready for it, with each node and its remedy.
         */
        post: operations["startRollout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/rollouts/{rollout}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a rollout and its progress */
        get: operations["getRollout"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/rollouts/{rollout}:undo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Undo a rollout: return all nodes to their previous release
         * @description The undo continues in the background. The answer is 409 once any node has been told to commit.
         */
        post: operations["undoRollout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/rollouts/{rollout}:commit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Commit a rollout that is done
         * @description This switches on the release's new stored formats and gate rules, and cannot be undone. The commit continues in the background.
         */
        post: operations["commitRollout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/offer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get what refused viewers are offered */
        get: operations["getOffer"];
        /** Tell refused viewers where they get a pass */
        put: operations["putOffer"];
        post?: never;
        /** Remove a video's own offer. That of its series or its passes then applies */
        delete: operations["deleteOffer"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/sales:prepare": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Prepare the transactions that make a sale of passes
         * @description The creator's wallet sends the transactions, in order. The origin has no key of the creator, and changes nothing.
         */
        post: operations["prepareSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/sales/{contract}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a sale of passes */
        get: operations["getSale"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/series": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the series of videos */
        get: operations["listSeries"];
        put?: never;
        /** Create a series, such as a course */
        post: operations["createSeries"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/series/{series}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a series */
        get: operations["getSeries"];
        put?: never;
        post?: never;
        /** Delete a series. Its videos stay, with their gates */
        delete: operations["deleteSeries"];
        options?: never;
        head?: never;
        /** Change a series or its order. A gate becomes the gate of all its videos; null gives each video its own again */
        patch: operations["changeSeries"];
        trace?: never;
    };
    "/v1/setup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the chains, the mail server and the destination of backups, and where each is set */
        get: operations["getSetup"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/setup/chains/{chain}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Add a chain, or replace its providers or its daily limit for fees
         * @description New providers are tested first. A new chain restarts the node's roles, so it is refused while a show is live.
         */
        put: operations["setChain"];
        post?: never;
        /** Remove a chain that no gate, claim link or sale by card needs. This restarts the node's roles */
        delete: operations["removeChain"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/setup/mail": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Send a test email through a mail server, and use that server if it accepts the email */
        put: operations["setMailServer"];
        post?: never;
        /** Stop sending email */
        delete: operations["removeMailServer"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/setup/backups": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Test a bucket, and make backups there from now on */
        put: operations["setBackupBucket"];
        post?: never;
        /** Stop making backups. Those in the bucket stay */
        delete: operations["removeBackupBucket"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/setup/backups:decline": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sell without backups
         * @description A new site takes no live payment until a backup has succeeded, or an owner has declined backups. The choice ends with the next backup. This needs no `origin.studio_setup`.
         */
        post: operations["declineBackups"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/shows": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List shows, newest first */
        get: operations["listShows"];
        put?: never;
        /**
         * Create a show and its stream key
         * @description Its link leads to a waiting room until an encoder sends, and until publish_at if that is set. What an encoder sends before that time is a rehearsal, which only previews play.
         */
        post: operations["createShow"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/shows/{video}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a show's state, what its encoder sends, and why one was refused */
        get: operations["getShow"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /** Change how long a show waits for its encoder, also while it waits, or whether it rehearses first */
        patch: operations["changeShow"];
        trace?: never;
    };
    "/v1/shows/{video}:start": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** End the rehearsal now, and publish the video. A connected encoder goes live with its next key frame */
        post: operations["startShow"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/shows/{video}:resetKey": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Replace the stream key. An encoder with the old one is disconnected */
        post: operations["resetStreamKey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/shows/{video}:end": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** End a show for good. Its recording plays under the same link and gate */
        post: operations["endShow"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/shows/{video}:transcode": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Transcode a recording that still plays as it was sent. It becomes the video's replacement, as after the show's end */
        post: operations["transcodeShow"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/sites": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the websites whose pages may show a video */
        get: operations["getVideoSites"];
        /**
         * Set the websites whose pages may show a video
         * @description The video stops at once on sites that are no longer allowed.
         */
        put: operations["putVideoSites"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/sites": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the websites whose pages may show all videos */
        get: operations["getSites"];
        /** Set the websites whose pages may show all videos */
        put: operations["putSites"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/site": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the site's brand */
        get: operations["getSite"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /** Change the site's brand. Where a field is empty, the operator's site.* settings apply */
        patch: operations["updateSite"];
        trace?: never;
    };
    "/v1/site/emails/{email}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an email with the site's own paragraph, for a sample order. Nothing is sent */
        get: operations["previewEmail"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/site/logo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Set the site's logo */
        put: operations["setLogo"];
        post?: never;
        /** Remove the site's logo */
        delete: operations["removeLogo"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/series/{series}/offer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the offer of a series, which is empty if it has none */
        get: operations["getSeriesOffer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /** Change the offer of a series. Episodes without a link or sales of their own inherit them */
        patch: operations["updateSeriesOffer"];
        trace?: never;
    };
    "/v1/passes/{contract}/offer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the offer of a pass, which is empty if it has none */
        get: operations["getPassOffer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /** Change the offer of a pass. Videos whose gates name it inherit what they and their series lack */
        patch: operations["updatePassOffer"];
        trace?: never;
    };
    "/v1/site/passkeys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Count the passkeys that a change of the domain would strand, and those that are stranded */
        get: operations["getSitePasskeys"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/stranded_orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the orders whose live passes are on passkeys of an earlier domain */
        get: operations["listStrandedOrders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/stranded_orders:mail": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Email each stranded customer once, with a link that moves their passes even if recovery is off */
        post: operations["mailStrandedOrders"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/traces": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Start to trace a copy. Send the copy next */
        post: operations["createTrace"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/traces/{trace}/copy": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Send the copy, whole or in pieces
         * @description A piece may be sent again. The trace fails if no piece is completed for five minutes.
         */
        put: operations["sendTraceCopy"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/traces/{trace}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the progress or the result of a trace. It is kept for an hour after its end, but not across a restart */
        get: operations["getTrace"];
        put?: never;
        post?: never;
        /** Cancel a trace, or forget its result */
        delete: operations["deleteTrace"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/formats": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the supported file formats */
        get: operations["formats"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/uploads:fetch": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Have the origin fetch a file from an address
         * @description The origin checks the address at once, and gets the file in the background. The answer is the record that gets it: follow its progress, or delete it to cancel.
         */
        post: operations["fetchUpload"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/upload_links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Make a link for one upload
         * @description With it, a browser uploads the file of one video without an API key. The link cannot read or publish anything.
         */
        post: operations["createUploadLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List and search videos */
        get: operations["listVideos"];
        put?: never;
        /** Create a video */
        post: operations["createVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos:batch": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Change up to 200 videos at once */
        post: operations["changeVideos"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a video */
        get: operations["getVideo"];
        put?: never;
        post?: never;
        /**
         * Move a video to the trash
         * @description Its sessions end at once. It can be restored for 30 days, and keeps its storage until then. A running show ends first. An unfinished upload and a replacement are given up. A test key always deletes permanently.
         */
        delete: operations["deleteVideo"];
        options?: never;
        head?: never;
        /** Change what you say about a video. Only the given fields change; null resets one */
        patch: operations["renameVideo"];
        trace?: never;
    };
    "/v1/videos/{video}:restore": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Bring a video back from the trash as a draft, with its id, gate, captions and trailer */
        post: operations["restoreVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/trash": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the videos in the trash, the latest deletion first */
        get: operations["listTrash"];
        put?: never;
        post?: never;
        /** Delete all videos in the trash permanently */
        delete: operations["emptyTrash"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:publish": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Publish a video as soon as it is packaged and has a gate */
        post: operations["publishVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:unpublish": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Unpublish a video and end its sessions */
        post: operations["unpublishVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:replace": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace the file of a video, which keeps its link and gate
         * @description The old file stays until the new one is ready. Sessions that began with the old one can finish it; no other session gets it.
         */
        post: operations["replaceFile"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:dropPrevious": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Delete the files that a video had before its file was replaced
         * @description Their sessions expire at once, and players continue with the current file. Their copies cannot be traced afterwards, and the change cannot be undone. Files that are kept for tracing only lose their sessions.
         */
        post: operations["dropPreviousFiles"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/earlier_files": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the earlier files of a video that are still stored, newest first
         * @description Each says what an undo would lose, and until when it is possible.
         */
        get: operations["listEarlierFiles"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:undo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Bring back the file from before a trim or a replacement, with its captions and chapters
         * @description Nothing is encoded, and the current file becomes an earlier one. Repeating a request that names its file changes nothing. Repeating one that does not fails with 409.
         */
        post: operations["undoFileChange"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:keepFile": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Keep an earlier file for 400 days, so that its copies can be traced
         * @description Its viewers still lose it after a day. A video can keep 5 files.
         */
        post: operations["keepFile"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:releaseFile": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Stop keeping an earlier file for tracing
         * @description It is deleted at once, unless its viewers may still finish it.
         */
        post: operations["releaseFile"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:trim": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cut off the beginning or the end of a video, which keeps its link and gate
         * @description This replaces the file. Captions and chapters move along. The answer is the record that prepares the new file: follow its progress, or delete it to cancel.
         */
        post: operations["trimVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:clip": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Make a new draft of a part of a video, with the same gate, offer and sites */
        post: operations["clipVideo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}:makeTrailer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Make the beginning of a video its trailer
         * @description The answer is a new, public and unlisted video. It is published while the film is published or announced, and is deleted with the film or when another trailer is made of it.
         */
        post: operations["makeTrailer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/progress": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a video's progress */
        get: operations["getProgress"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/jobs": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the videos that are being processed */
        get: operations["listJobs"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/previews": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Show the video as viewers will see it
         * @description Works before the video is published, and needs no pass. The link opens once, in the browser that asked for it; the preview lasts ten minutes and is counted nowhere.
         */
        post: operations["startPreview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/viewer_links:prepare": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get the message that links a viewer's wallet
         * @description The wallet signs it in a page of your site, once. It names the site, the viewer and the day on which the link ends.
         */
        post: operations["prepareViewerLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/viewer_links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List linked wallets */
        get: operations["listViewerLinks"];
        put?: never;
        /**
         * Link a viewer's wallet
         * @description The same message again returns the same link. A viewer can link up to five wallets; the gate may let in any of them.
         */
        post: operations["linkViewer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/viewer_links/{link}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** End a link and the sessions that use it */
        delete: operations["endViewerLink"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/viewer_sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Open a session for a viewer of your site
         * @description The gate decides for the wallet that the viewer has linked, now and at each block. hls plays in any player; the session ends as soon as the right is lost. A repeated request does no harm: a session begins when a player uses it.
         */
        post: operations["openViewerSession"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a video's sessions on all edges */
        get: operations["listSessions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/activity": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Count who watches now, and what was decided in the last hours */
        get: operations["getActivity"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/statistics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read watch time, viewers, retention, startup times and stalls */
        get: operations["getStatistics"];
        put?: never;
        post?: never;
        /** Delete the statistics of a video */
        delete: operations["eraseStatistics"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/statistics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read viewers, plays and watch time by day, region and device, for the library or one video */
        get: operations["getAnalytics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/statistics:export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Download analytics as CSV */
        get: operations["exportAnalytics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/wallets:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Read the wallets in a text or a CSV file
         * @description Nothing is stored. Every row that is not empty yields a wallet or a note. A list may have up to 4 MiB and 10,000 wallets.
         */
        post: operations["readWalletList"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/webhooks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List webhooks */
        get: operations["listWebhooks"];
        put?: never;
        /**
         * Send events to a server from now on
         * @description The caller needs sessions:read, or videos:read if all types are about videos.
         */
        post: operations["createWebhook"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/webhooks/{webhook}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read a webhook */
        get: operations["getWebhook"];
        put?: never;
        post?: never;
        /** Delete a webhook */
        delete: operations["deleteWebhook"];
        options?: never;
        head?: never;
        /** Change a webhook, or switch it on or off */
        patch: operations["updateWebhook"];
        trace?: never;
    };
    "/v1/webhooks/{webhook}:rotateSecret": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace the secret of a webhook
         * @description For a day, requests are signed with both secrets. The new one cannot be read again, so an Idempotency-Key has no effect.
         */
        post: operations["rotateWebhookSecret"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/webhooks/{webhook}:test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send a test event and return the answer */
        post: operations["testWebhook"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/webhooks/{webhook}/deliveries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read what was sent, the newest events first */
        get: operations["listDeliveries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/webhooks/{webhook}/deliveries/{delivery}:resend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send an event again and return the answer */
        post: operations["resendDelivery"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/healthz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Check that the process is running */
        get: operations["healthz"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/readyz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Check whether the origin is ready */
        get: operations["readyz"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/openapi.json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get this document */
        get: operations["openapi"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/client.tgz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The TypeScript client, as npm installs it */
        get: operations["clientPackage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the studio, the page for creators */
        get: operations["studioPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/studio/assets/{file}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a script or style of the studio */
        get: operations["studioFile"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/ipfs/{cid}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get encrypted content by CID (IPFS trustless gateway, off unless gateway.enabled is set) */
        get: operations["getByCID"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/ipfs/{cid}/{path}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a CAR of a path below a CID */
        get: operations["getByCIDAndPath"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/uploads:check": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Check whether a file will be accepted before uploading it
         * @description First send only `size`. While the answer's state is `more`, send the form again with the parts of the file listed in `want`: the beginning and the index, a few MB in all. The server keeps nothing between two requests. An error is the one that the upload would get.
         */
        post: operations["checkUpload"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/uploads": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create an upload (tus 1.0 Creation, Creation With Upload)
         * @description Idempotency-Key only works for requests without a body.
         */
        post: operations["createUpload"];
        delete?: never;
        /** Get the extensions and limits of the tus server */
        options: operations["uploadOptions"];
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/uploads/{upload}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** PATCH or DELETE for clients that can only send POST */
        post: operations["overrideUpload"];
        /** Delete an unfinished upload or an archive */
        delete: operations["terminateUpload"];
        /** Get the extensions and limits of the tus server */
        options: operations["uploadOneOptions"];
        /** Get the offset of an upload */
        head: operations["getUploadOffset"];
        /**
         * Append bytes to an upload
         * @description Ends any other request that writes to this upload. Errors: 409 offset-mismatch, 413 too-large, 423 upload-locked, 460 checksum-mismatch, 507 insufficient-storage.
         */
        patch: operations["patchUpload"];
        trace?: never;
    };
    "/v1/login/current": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get who is signed in to the studio in this browser */
        get: operations["currentLogin"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/nonce": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Get the message to sign in the studio with a wallet */
        post: operations["loginNonce"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/invitation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Check an invitation without using it
         * @description An invitation that is unknown or has ended gets 403 with the field `/invitation`.
         */
        post: operations["checkInvitation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/verify": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in with a signed message
         * @description A wallet that is no member gets 403 with the type `not-a-member`. With the code of an invitation, it becomes one.
         */
        post: operations["loginVerify"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/link": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Sign in with a login link */
        post: operations["loginByLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/passkey/challenge": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a challenge for a passkey
         * @description It works once, within ten minutes.
         */
        post: operations["passkeyChallenge"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/passkey/verify": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in with a passkey
         * @description A passkey that no member has gets 403 with the type `not-a-member`.
         */
        post: operations["loginByPasskey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/passkey/join": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Accept an invitation or a recovery link with a new passkey
         * @description The code works once.
         */
        post: operations["joinByPasskey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/sso": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the studio's page for the single sign-on provider's answer
         * @description This is the redirect URI. The page passes its query to POST /v1/login/sso/finish.
         */
        get: operations["ssoPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/sso": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the single sign-on provider */
        get: operations["getSSO"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/sso/begin": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Begin to sign in through the single sign-on provider
         * @description The attempt works once, within ten minutes, in the browser that gets its cookie.
         */
        post: operations["beginSSO"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/login/sso/finish": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in with the single sign-on provider's answer
         * @description The fields are the query with which the provider has sent the browser back.
         */
        post: operations["finishSSO"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/logout": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Sign out of the studio */
        post: operations["logout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Follow a video's progress */
        get: operations["watchProgress"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/file": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download a video as an unencrypted MP4 file; only for owners and the admin token
         * @description `Range` with `If-Range` resumes an interrupted download, except of a show's recording that is not transcoded. Each request is audited.
         */
        get: operations["downloadVideo"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/videos/{video}/archive": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export a video as a CAR archive, encrypted; with its keys only on request, sealed to one origin
         * @description An archive with the same `ETag` has the same bytes, so `Range` with `If-Range` resumes an interrupted download. With sealed keys this works until the origin restarts.
         */
        get: operations["exportVideo"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/claim": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The page of claim links */
        get: operations["claimPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Look at a claim link without using it */
        post: operations["readClaim"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Use a claim link */
        post: operations["claimPass"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:move": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Move a claimed pass from its passkey to a wallet or another passkey */
        post: operations["movePass"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:readFree": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Look at a free pass that a passkey can get */
        post: operations["readFreeOffer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:free": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Claim a free pass for a passkey */
        post: operations["claimFreePass"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/recover": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The page on which buyers ask for their links, and recover their passes
         * @description 404 if the origin sends no email.
         */
        get: operations["recoveryPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pass/{page}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The link in the metadata of a pass */
        get: operations["passPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/pass/{page}/picture": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** The picture in the metadata of a pass */
        get: operations["publicPassPicture"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/buy": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The page on which a pass is bought by card
         * @description Its parameter `sale` is the id of a sale by card.
         */
        get: operations["buyPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/checkouts:readSale": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Look at a pass that is sold by card */
        post: operations["readCardSale"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/checkouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Start to buy a pass by card
         * @description The `field` of a 409 says why not: /sale (ended), /supply (sold out), /resale (only passkeys), /pass (the buyer has it), /membership (the buyer is a member), /address (the account's address has it elsewhere), /deliver (not for email accounts) or /replaces (too early for a shorter plan). The answer is 503 if a pass could not be minted today.
         */
        post: operations["startCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/checkouts:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Learn what has become of a checkout */
        post: operations["readCheckout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cards/webhook": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Take an event from Stripe
         * @description 403 without a valid header Stripe-Signature. The event only says which order to read.
         */
        post: operations["takeStripeEvent"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:resend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send the claim links of an address to it
         * @description The answer is the same for an unknown address, and for one that has had too many emails.
         */
        post: operations["resendClaimLinks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:readRecovery": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * List the passes that a recovery would move
         * @description It changes nothing. A token that has expired or was used gets 404.
         */
        post: operations["readRecovery"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/claims:recover": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Move a buyer's passes to a new passkey
         * @description The token works once. Repeating the call with the same passkey gives the same answer.
         */
        post: operations["recoverPasses"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/account": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The page on which customers sign in by email, and see their account
         * @description 404 if the site has no email accounts.
         */
        get: operations["accountPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:sendCode": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Email a code and a link that sign in
         * @description The answer is the same for every address, also for one that has had too many emails.
         */
        post: operations["sendAccountCode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:readLink": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Read whom an emailed link signs in, without using it */
        post: operations["readAccountLink"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:verify": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Sign this device in with an address and its code, or with a link */
        post: operations["verifyAccountCode"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Read the account of this device */
        post: operations["readAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:readPayments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * List the payments for the account's passes
         * @description It needs the device's cookie.
         */
        post: operations["readAccountPayments"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:signIn": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a signed login for an edge's POST /v1/auth/verify
         * @description It needs the device's cookie.
         */
        post: operations["signInWithAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:signOut": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign a device out
         * @description It needs the device's cookie.
         */
        post: operations["signOutOfAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:signOutAll": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign all devices out
         * @description It needs the device's cookie.
         */
        post: operations["signOutOfAccountEverywhere"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:move": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Move a pass to a wallet
         * @description It needs the device's cookie. The `field` of a 403 says what is missing: /code (one of the last ten minutes) or /device (signed in for seven days).
         */
        post: operations["moveFromAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/account:recover": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Move the passes of the address that allow recovery from their passkeys to the account
         * @description It needs the device's cookie. It also needs a code of the last ten minutes.
         */
        post: operations["recoverToAccount"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The page on which members cancel
         * @description 404 if the origin does not sell by card.
         */
        get: operations["cancelPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/withdraw": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The page on which customers withdraw from a purchase
         * @description 404 if the origin does not sell by card.
         */
        get: operations["withdrawalPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cancellations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel the memberships of an email address, or withdraw from its recent purchases
         * @description The answer is the same for an unknown address. A customer gets an email with a link that undoes it. 404 if the form is off.
         */
        post: operations["askToCancel"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cancellations:read": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Look at the order of a token */
        post: operations["readCancellation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cancellations:confirm": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Cancel the membership of a token, or withdraw from its order */
        post: operations["confirmCancellation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cancellations:undo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Take back a cancellation or a withdrawal
         * @description 409 if the membership has ended meanwhile.
         */
        post: operations["undoCancellation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/v1/cancellations:rejoin": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Join again at the same price, after the form has ended a membership */
        post: operations["rejoin"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/terms": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The site's terms
         * @description 302 if that is a link, and 404 if the site has none.
         */
        get: operations["termsPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/privacy": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The site's privacy policy
         * @description 302 if that is a link, and 404 if the site has none.
         */
        get: operations["privacyPage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/legal-notice": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * The site's legal notice
         * @description 302 if that is a link, and 404 if the site has none.
         */
        get: operations["legalNoticePage"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        StartTranscriptionRequest: {
            /** @description The language that is spoken, such as en or pt-BR. */
            language: string;
        };
        SetTranscriptionSettingsRequest: {
            /** @description The language that is spoken in new videos. Without it, they get no captions. */
            new_videos_language?: string;
        };
        ConnectCardsRequest: {
            /** @description A restricted key, or a secret key. */
            key: string;
            /** @description Change to another account even though members are paying the present one. */
            force?: boolean;
        };
        SellByCardRequest: {
            /** @description An amount and a currency. */
            price: string;
            /**
             * @description Sell a membership. The collection must expire, and the rules of its videos must check that.
             * @enum {string}
             */
            every?: "month" | "year";
            /** @description How long a pass that is paid once is valid. The default is the time of the collection. */
            lasts_seconds?: number;
            /** @description Stripe Tax works out the tax that the price includes. */
            tax?: boolean;
            /** @description Sell only to passkeys, and keep the pass on passkeys, which cannot transfer it. */
            no_resale?: boolean;
            /** @description Buyers can enter the promotion codes of the Stripe account. */
            promotion_codes?: boolean;
            /** @description Stripe Tax adds the tax to the price. Implies tax. */
            tax_on_top?: boolean;
            /** @description A membership begins with up to 365 free days, once for each customer. The pass must have email sign-in. */
            trial_days?: number;
            /** @description The pass is one product at Stripe, to which a coupon can be limited. Implies promotion_codes. The key must write Products. */
            pass_codes?: boolean;
            /** @description Only test the terms against the Stripe account. No sale starts, so the id and the URL of the answer may lead nowhere. */
            validate_only?: boolean;
        };
        SetAlertsRequest: {
            /** @description Empty turns alerts off. */
            addresses: string[];
        };
        CreateClaimLinkRequest: {
            /** @description The shop's id, or the person's mail address. Up to 200 characters. */
            order_id: string;
            /** @description What the team calls the person. */
            name?: string;
            /** @description How long the pass is valid once it is claimed. The default is the time of the collection. */
            lasts_seconds?: number;
            /** @description The buyer's address, which is kept with the order. Nothing is sent to it. */
            email?: string;
            /** @description If the order is cancelled, give it a new pass and a new link, as when somebody buys again after a refund. */
            again?: boolean;
            /** @description Send the link to this address, which replaces `email`. Repeating the request sends no second email, and nothing is sent for a cancelled order or a replaced link. */
            mail?: string;
            /**
             * Format: date-time
             * @description Instead of `lasts_seconds`: when the pass ends, however late it is claimed.
             */
            paid_until?: string;
            /**
             * @description With email, an unused link is claimed at once, for the account of the buyer's address. A replaced link is not.
             * @enum {string}
             */
            deliver?: "link" | "email";
            /** @description Of the buyer's emails: a tag such as `de` or `pt-BR`. One that the player lacks means English. The browser that claims the link replaces it. */
            language?: string;
        };
        CancelClaimLinkRequest: {
            order_id: string;
            /** @description Do not refund what was paid by card for time that is left. A refund needs the scope people:write. */
            keep_money?: boolean;
        };
        ReplaceClaimLinkRequest: {
            order_id: string;
        };
        MailClaimLinkRequest: {
            order_id: string;
            /** @description A new address for the order. The default is the one that it has. */
            mail?: string;
        };
        ReissueClaimLinksRequest: {
            /** @description Who made the revoked links, itself or through keys: member:ID, key:ID or admin. */
            created_by: string;
        };
        EraseClaimLinkRequest: {
            token_id: string;
        };
        SetRecoveryRequest: {
            /** @enum {string} */
            recovery: "mail" | "off";
        };
        SetEmailLoginRequest: {
            /** @enum {string} */
            email_login: "on" | "off";
        };
        InviteNodeRequest: {
            roles: components["schemas"]["NodeRole"][];
            /** @description Of the new node. Missing if the machine may choose it. */
            region?: string;
            /** @description Of the new node. Missing if the machine may choose it. */
            name?: string;
            /** @description From 1m to 720h, to 8760h if it is reusable. An hour if missing. */
            expires_in?: components["schemas"]["Duration"];
            /** @description Let any number of machines use the code. Only for the single role worker or edge. */
            reusable?: boolean;
        };
        RotateGossipKeyRequest: {
            /** @description Discard the old keys. */
            finish?: boolean;
            /** @description Finish even if known nodes are missing. */
            force?: boolean;
        };
        ExplainGateRequest: {
            gate?: components["schemas"]["Gate"];
            /** @description Use the gate of this video, instead of gate. */
            video?: string;
            wallet: components["schemas"]["Address"];
            /** @description Number or hash of a block, for a gate that reads one chain. The default is the latest block. */
            block?: components["schemas"]["BlockReference"];
            /** @description The same by chain id. Chains that are missing are read at their latest block. */
            blocks?: {
                [key: string]: components["schemas"]["BlockReference"];
            };
        };
        DecideGateRequest: {
            gate?: components["schemas"]["Gate"];
            /** @description Use the gate of this video, instead of gate. */
            video?: string;
            wallets: components["schemas"]["Address"][];
            /** @description Number or hash of a block, for a gate that reads one chain. The default is the latest block. */
            block?: components["schemas"]["BlockReference"];
            /** @description The same by chain id. Chains that are missing are read at their latest block. */
            blocks?: {
                [key: string]: components["schemas"]["BlockReference"];
            };
        };
        EstimateGateRequest: {
            gate?: components["schemas"]["Gate"];
            /** @description Use the gate of this video, instead of gate. */
            video?: string;
            wallets: components["schemas"]["Address"][];
            /** @description Number of a block by chain id. Chains that are missing are taken at their latest indexed block. */
            blocks?: {
                [key: string]: number;
            };
        };
        CountGateRequest: {
            gate?: components["schemas"]["Gate"];
            /** @description Use the gate of this video, instead of gate. */
            video?: string;
        };
        CompareGateRequest: {
            gate: components["schemas"]["Gate"];
            /** @description Up to 200. */
            videos?: string[];
            /** @description Use all videos of this series, instead of videos. */
            series?: string;
        };
        CountLossRequest: {
            /**
             * @description For a move into a series, use set_gate with the gate of that series.
             * @enum {string}
             */
            action: "delete" | "unpublish" | "postpone" | "set_gate";
            /** @description Up to 200. Drafts and unknown ids do not count. */
            videos?: string[];
            /** @description Use all videos of this series, instead of videos. */
            series?: string;
            /** @description The new gate, for set_gate. */
            gate?: components["schemas"]["Gate"];
        };
        DescribeGateRequest: {
            gate?: components["schemas"]["Gate"];
            /** @description Use the gate of this video, instead of gate. */
            video?: string;
        };
        RevokeGrantsRequest: {
            /** @description member:ID or key:ID, also of one that was removed, or admin. */
            created_by: string;
        };
        CreateKeyRequest: {
            name: string;
            scopes: components["schemas"]["Scope"][];
            /** @description Never if missing. A key that expires cannot make one that lasts longer. */
            expires_in?: components["schemas"]["Duration"];
            /** @description Make a test key. */
            test?: boolean;
            /** @description The site whose viewers the key acts for, such as https://club.example. Needed for viewers:read and viewers:write. */
            site?: string;
        };
        SetNodeWeightRequest: {
            percent: number;
        };
        CreatePassesRequest: {
            name: string;
            /** @description The default is the first letters of the name. */
            symbol?: string;
            /** @description The most passes there will be, up to 100,000. 0 for that limit. */
            supply?: number;
            /** @description The default is the first on which the operator pays. */
            chain?: number;
            /** @description How long its passes are valid, which only an erc5643 rule checks. 0 for ever. */
            lasts_seconds?: number;
            /**
             * @description With mail, buyers can move their passes to a new passkey by email. The default is off.
             * @enum {string}
             */
            recovery?: "mail" | "off";
            /** @description This and what follows are its profile. */
            description?: string;
            owner?: components["schemas"]["Address"];
            royalty_bps?: number;
            /**
             * @description Not part of the profile: with on, buyers can keep it in an email account. The default is off.
             * @enum {string}
             */
            email_login?: "on" | "off";
        };
        AdoptPassesRequest: {
            /** @description Give either this or the transaction. It needs a provider whose logs reach back to the deployment. */
            contract?: components["schemas"]["Address"];
            /** @description The hash of the transaction that deployed the collection. */
            transaction?: string;
            /** @description This and the supply are as at its creation, for a collection of release 0.5 or older, which has no record of them. */
            lasts_seconds?: number;
            supply?: number;
        };
        GivePassesRequest: {
            wallets: components["schemas"]["Address"][];
            /** @description What the team calls the wallets, by address. */
            names?: {
                [key: string]: string;
            };
            /** @description How long these passes are valid. The default is the time of the collection. */
            lasts_seconds?: number;
        };
        SetPassProfileRequest: {
            description?: string;
            /** @description The creator's wallet. The default is the operator's key. */
            owner?: components["schemas"]["Address"];
            /** @description Hundredths of a percent of a resale's price, for the owner. */
            royalty_bps?: number;
        };
        RenewPassRequest: {
            /** @description Either this or `order_id` is required. */
            token_id?: string;
            /** @description How much longer. The default is the time of the collection. */
            lasts_seconds?: number;
            /** @description The order whose pass is renewed, or its buyer's email address. */
            order_id?: string;
            /**
             * Format: date-time
             * @description Instead of `lasts_seconds`: the expiry, unless the pass has a later one. Repeating this changes nothing. It also works for an order whose link is unused.
             */
            until?: string;
        };
        TakeBackPassRequest: {
            token_id: string;
            /** @description Fail if another wallet has the pass. */
            wallet?: components["schemas"]["Address"];
            /** @description Do not refund what was paid by card for time that is left. A refund needs the scope people:write. */
            keep_money?: boolean;
        };
        GetWalletNamesRequest: {
            /** @description 1 to 1,000. */
            wallets?: components["schemas"]["Address"][];
        };
        SetWalletNamesRequest: {
            /** @description Up to 1,000, by address, of up to 100 characters. An empty one removes the name. */
            names?: {
                [key: string]: string;
            };
        };
        SellPassesRequest: {
            /** @description The wallet that collects the money. Free passes need none. */
            creator?: components["schemas"]["Address"];
            /** @description In decimal. The default is 0: free. */
            price_wei?: string;
            /** @description How many passes to reserve for the sale. */
            number: number;
            /** @description The default is `number` for a paid pass that expires, so that members can buy again, and otherwise 1. */
            per_wallet?: number;
            /** Format: date-time */
            ends_at?: string;
            /** @description How long a pass is valid. The default is the time of the collection. */
            lasts_seconds?: number;
            /** @description The creator's wallet deploys the sale, and pays for that. */
            by_wallet?: boolean;
            /** @description Instead of price_wei. */
            price?: components["schemas"]["NewTokenPrice"];
        };
        AddPasskeyRequest: {
            /** @description Up to 80 characters, such as the name of the device. */
            name: string;
            /** @description The credential's `id`. */
            credential_id: string;
            /** @description `clientDataJSON`, in base64url. */
            client_data: string;
            /** @description `attestationObject`, in base64url. */
            attestation: string;
        };
        RecoverMemberRequest: {
            /** @description End nothing: the link adds a passkey, such as one for another origin. */
            keep_passkeys?: boolean;
        };
        CreateInvitationRequest: {
            name: string;
            role: components["schemas"]["MemberRole"];
            /** @description 7 days if missing. */
            expires_in?: components["schemas"]["Duration"];
        };
        CreateLoginLinkRequest: Record<string, unknown>;
        StartRolloutRequest: {
            /**
             * @description Canary if missing.
             * @enum {string}
             */
            strategy?: "canary" | "blue-green";
            /** @description The default is the most recently staged release that all nodes have. */
            version?: string;
            /** @description How long each step of edges is watched, from 0s to 24h. 30s if missing. */
            soak?: components["schemas"]["Duration"];
            /** @description Restart nodes during live shows too, instead of pausing until they end. */
            force?: boolean;
        };
        PrepareSaleRequest: {
            chain: number;
            /** @description The contract whose passes will be sold. */
            pass: components["schemas"]["Address"];
            /** @description Ends the sale and gets the money. */
            creator: components["schemas"]["Address"];
            /**
             * @description In decimal. The default is 0: free.
             * @default 0
             */
            price_wei: string;
            /** @description How many passes there are. */
            number: number;
            /** @description The default is `number` for a paid pass that expires, so that members can buy again, and otherwise 1. */
            per_wallet?: number;
            /** Format: date-time */
            ends_at?: string;
            /** @description How long a pass is valid. If missing, it does not expire. */
            lasts_seconds?: number;
            /**
             * @description Token id of the first pass. Ids that exist are left out.
             * @default 1
             */
            first_id: number;
            /** @description Instead of price_wei. */
            price?: components["schemas"]["NewTokenPrice"];
        };
        CreateSeriesRequest: {
            title: components["schemas"]["Title"];
            description?: string | null;
            gate?: components["schemas"]["Gate"] | null;
            /**
             * @description How viewers find the series. Until you choose, it is episodes while the series has a gate that is not public, and otherwise link.
             * @enum {string}
             */
            visibility?: "link" | "episodes" | "public";
            /** @description Id of a public video that strangers can watch instead of the episodes that have no trailer of their own. */
            trailer?: string;
        };
        SetChainRequest: {
            /** @description In order of preference. Providers that are not listed are removed. */
            providers: components["schemas"]["ProviderEntry"][];
            /** @description In the chain's coin, such as "0.01". Without it, the limit stays, or a new chain gets a default. */
            daily_limit?: string;
            /** @description Save it even though the configuration file overrides it. */
            force?: boolean;
        };
        SetMailServerRequest: {
            host: string;
            /** @description 587 by default. */
            port?: number;
            /** @description By default true on ports 465 and 2465, and false on 25, 587, 2525 and 2587. Other ports are tried. */
            implicit_tls?: boolean;
            /** @description Empty for a server that needs no login. */
            user?: string;
            /** @description Space around it is removed. Without it, the saved one stays, unless the host, the port or the user changes. */
            password?: string;
            /** @description The sender's address. */
            from: string;
            /** @description Emails a day, 2,000 by default. */
            daily_limit?: number;
            /** @description Who gets the test email. */
            test_to: string;
            /** @description Save it even though the configuration file overrides it. */
            force?: boolean;
        };
        SetBackupBucketRequest: {
            /** @description The S3 endpoint, such as https://s3.example.net. Empty for Amazon S3. */
            endpoint?: string;
            region?: string;
            bucket: string;
            /** @description A folder in the bucket. */
            prefix?: string;
            /** @description Without these two, the saved ones stay, unless the endpoint or the bucket changes. */
            access_key?: string;
            secret_key?: string;
            /** @description Save it even though the configuration file overrides it. */
            force?: boolean;
        };
        CreateShowRequest: {
            title: components["schemas"]["Title"];
            gate?: components["schemas"]["Gate"];
            /** @description Whether the edges' home page lists the video. */
            listed?: boolean;
            /** @description Text about the video, with several lines if you like. Viewers see it. */
            description?: string;
            /** @description Id of the series that the video belongs to. */
            series?: string;
            /** @description Your own id for the video. Viewers never see it. */
            external_id?: string;
            /** @description Data of your own, up to 16 KiB. Viewers never see it. */
            metadata?: {
                [key: string]: string;
            };
            /**
             * Format: date-time
             * @description When the video is published, or as soon as it is ready after that.
             */
            publish_at?: string;
            /** @description Rehearse until the show is started, even without publish_at. */
            rehearse?: boolean;
            /** @description How long the show waits for its encoder, up to 24h. The default is origin.live.reconnect. */
            pause_limit?: components["schemas"]["Duration"];
            /** @description Id of an earlier show whose stream key leads to this one from now on. This one then rehearses until its start. */
            reuse_key?: components["schemas"]["VideoID"];
            /** @description Whether the player shows the viewer's short address over the picture. */
            viewer_overlay?: boolean;
        };
        StartShowRequest: Record<string, unknown>;
        ResetStreamKeyRequest: Record<string, unknown>;
        EndShowRequest: Record<string, unknown>;
        TranscodeShowRequest: Record<string, unknown>;
        SetVideoSitesRequest: {
            /** @description Origins such as https://blog.example.org. */
            sites: string[];
        };
        SetSitesRequest: {
            /** @description Origins such as https://blog.example.org. */
            sites: string[];
        };
        CreateTraceRequest: {
            /** @description Size of the copy. The limits are those of an upload. */
            size_bytes: number;
        };
        FetchUploadRequest: {
            /** @description The http or https address of the file itself, not of a page or a playlist. It is requested at least twice. */
            url: string;
            /** @description Id of a video that is to get the file, instead of a new one. If it has a file, that is replaced. */
            video?: string;
            /** @description auto, mix, separate, or the numbers of the sound tracks to mix, such as 1,3. */
            audio_tracks?: string;
            /** @description Of the new video. By default, the file's name. */
            title?: components["schemas"]["Title"];
            /** @description Of the new video. */
            gate?: components["schemas"]["Gate"];
            /** @description Whether the edges' home page lists the new video. */
            listed?: boolean;
            /** @description Whether the new video also gets AV1. The default is origin.av1. */
            av1?: boolean;
            /** @description Whether each wallet gets a marked copy of the new video. */
            trace?: boolean;
            /** @description Whether the file that is replaced is kept for tracing. By default, a traced file is, if the video has room. */
            keep_previous?: boolean;
        };
        CreateUploadLinkRequest: {
            title: components["schemas"]["Title"];
            gate?: components["schemas"]["Gate"];
            /** @description The origin's limit if missing. */
            max_bytes?: number;
            /** @description A day if missing. */
            expires_in?: components["schemas"]["Duration"];
            /** @description The only site whose pages may use the link, such as https://example.org. Any if missing. */
            origin?: string;
        };
        CreateVideoRequest: {
            title: components["schemas"]["Title"];
            gate?: components["schemas"]["Gate"];
            /** @description Whether the edges' home page lists the video. */
            listed?: boolean;
            /** @description Text about the video, with several lines if you like. Viewers see it. */
            description?: string;
            /** @description Parts that viewers can jump to. */
            chapters?: components["schemas"]["Chapter"][];
            /** @description Id of the series that the video belongs to. */
            series?: string;
            /** @description Your own id for the video. Viewers never see it. */
            external_id?: string;
            /** @description Data of your own, up to 16 KiB. Viewers never see it. */
            metadata?: {
                [key: string]: string;
            };
            /**
             * Format: date-time
             * @description When the video is published, or as soon as it is ready after that.
             */
            publish_at?: string;
            /** @description Whether its link shows title, poster and time until publish_at. */
            announce?: boolean;
            /** @description Whether the video's files also get AV1. The default is origin.av1. */
            av1?: boolean;
            /** @description Whether everybody may watch the video, although its series has a gate. */
            free?: boolean;
            /** @description Id of a published, public video that strangers can watch instead. */
            trailer?: string;
            /** @description Whether each wallet gets a marked copy of the video, so that a leak can be traced. Not for public videos. */
            trace?: boolean;
            /** @description Whether the player shows the viewer's short address over the picture. */
            viewer_overlay?: boolean;
        };
        BatchUpdateVideosRequest: {
            /** @description Ids of the videos. */
            videos: string[];
            /** @description As in UpdateVideo. */
            patch?: components["schemas"]["VideoChanges"];
            gate?: components["schemas"]["Gate"];
            publish?: boolean;
        };
        RestoreVideoRequest: Record<string, unknown>;
        PublishVideoRequest: Record<string, unknown>;
        UnpublishVideoRequest: Record<string, unknown>;
        DropPreviousFilesRequest: Record<string, unknown>;
        UndoFileChangeRequest: {
            /** @description Number of the file to bring back. By default, the one that the last trim or replacement replaced. */
            file?: number;
            /** @description Required if the gate has changed since that file was replaced. An undo never changes the gate. */
            use_current_gate?: boolean;
            /** @description Whether the current file is kept for tracing. By default, a traced file is, if the video has room. */
            keep_previous?: boolean;
        };
        KeepFileRequest: {
            /** @description Number of the earlier file. */
            file: number;
        };
        ReleaseFileRequest: {
            /** @description Number of the kept file. */
            file: number;
        };
        TrimVideoRequest: {
            /** @description The first frame is the one nearest to this time. */
            from_seconds?: number;
            /** @description The frame nearest to this time is the first that is left out. By default, the end is kept. */
            to_seconds?: number;
            /** @description Whether the old file is deleted as soon as the new one is ready, which ends its sessions, undo and the tracing of its copies. Otherwise it stays a day. */
            drop_previous?: boolean;
            /** @description Whether the old file is kept for tracing. With drop_previous, it then only loses its sessions. By default, a traced file is kept if the video has room, unless drop_previous is set. */
            keep_previous?: boolean;
        };
        ClipVideoRequest: {
            /** @description The first frame is the one nearest to this time. */
            from_seconds?: number;
            /** @description The frame nearest to this time is the first that is left out. By default, the end is kept. */
            to_seconds?: number;
            /** @description By default, that of the video with "(clip)". */
            title?: components["schemas"]["Title"];
            /** @description Put the clip into this series, with its gate and without the video's offer. A clip of the whole video is then a copy, which keeps the title, the description and the poster. */
            series?: string;
        };
        MakeTrailerRequest: {
            /** @description The length of the trailer. */
            to_seconds: number;
        };
        StartPreviewRequest: {
            /**
             * @description Whom the preview imitates: somebody with a pass, somebody without one, or somebody who sells it. sold plays for ten seconds and is then cut off, as when a viewer sells the pass.
             * @default holder
             * @enum {string}
             */
            as: "holder" | "stranger" | "sold";
        };
        PrepareViewerLinkRequest: {
            external_id: components["schemas"]["ViewerID"];
            address: components["schemas"]["Address"];
            /** @description The chain to sign for, such as 1. */
            chain_id: number;
            /** @description Gives the owners of a contract account 23 hours to sign. */
            contract_account?: boolean;
            /** @description How long the link lasts. 90 days if missing, a year at most. */
            expires_in?: components["schemas"]["Duration"];
            /** @description The site whose viewer it is, such as https://club.example. That of the key if missing. */
            site?: string;
        };
        LinkViewerRequest: {
            external_id: components["schemas"]["ViewerID"];
            message: string;
            signature: string;
            claim?: string;
            /** @description The site whose viewer it is, such as https://club.example. That of the key if missing. */
            site?: string;
        };
        OpenViewerSessionRequest: {
            external_id: components["schemas"]["ViewerID"];
            video: string;
            /** @description The viewer's IP address, which chooses the nearest edge. */
            viewer_address?: string;
            /** @description How long the session lasts. An hour if missing, a day at most. */
            expires_in?: components["schemas"]["Duration"];
            /** @description The site whose viewer it is, such as https://club.example. That of the key if missing. */
            site?: string;
        };
        CreateWebhookRequest: {
            /** Format: uri */
            url: string;
            /** @description Empty for all. */
            types?: components["schemas"]["EventType"][];
            description?: string;
            /** @default true */
            enabled: boolean;
        };
        RotateWebhookSecretRequest: {
            /** @description Stop signing with all earlier secrets at once, for example after a leak. */
            expire_previous?: boolean;
        };
        /** @description An uploaded archive. It is listed until its creator deletes the upload or it expires. */
        Archive: {
            /** @description Upload the bytes to /v1/uploads/{upload}. */
            upload: string;
            filename?: string;
            /** @description From the metadata of the upload: lets a client recognize its file. */
            fingerprint?: string;
            size: number;
            /** @description Bytes stored durably. */
            offset: number;
            /**
             * @description uploaded: waits for ImportArchive, also after a restart of the origin or a problem that is not due to the archive. imported and refused are final: the bytes are deleted.
             * @enum {string}
             */
            state: "uploading" | "uploaded" | "importing" | "imported" | "refused";
            /** @description Bytes that the import has read. */
            checked: number;
            /** Format: date-time */
            expires_at: string;
            /** @description The last request to import it asked for a new video id. */
            new: boolean;
            result?: components["schemas"]["Imported"];
            problem?: components["schemas"]["Problem"];
        };
        /** @description The video, whether its keys are complete, and what was left out. */
        Imported: {
            video: components["schemas"]["Video"];
            /** @description This origin has all content keys, so the video can be played. */
            keys: boolean;
            notes: string[];
            blocks: number;
            /** @description How many of the blocks this origin already had. */
            blocks_known: number;
        };
        /** @description A page of archives. */
        ListArchivesResponse: {
            archives: components["schemas"]["Archive"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description The key of this origin. */
        GetRecipientResponse: {
            recipient: string;
        };
        /** @description A write, and who made it. */
        AuditLine: {
            number: number;
            /** Format: date-time */
            time: string;
            /** @description admin for the admin token, else member:ID, key:ID, link:ID or node/NAME. */
            actor: string;
            /** @description Of a member, a key or an upload link. */
            name?: string;
            /** @description Such as video.create. */
            action: string;
            video?: string;
            /** @description Only shown with sessions:read. */
            session?: string;
            /** @description Only shown with sessions:read. */
            wallet?: string;
            /** @description done, or the kind of the error. */
            outcome: string;
            request_id?: string;
            /** @description Depends on the action. */
            detail?: Record<string, unknown>;
        };
        /** @description A page of audit lines. */
        ListAuditResponse: {
            lines: components["schemas"]["AuditLine"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description The text tracks of a video. */
        ListCaptionsResponse: {
            captions: components["schemas"]["Captions"][];
            /** @description Whether the latest change has not reached viewers yet. */
            pending: boolean;
        };
        /** @description How a file of captions was read. */
        CaptionsReport: {
            /** @description Such as WebVTT, SubRip or TTML. */
            format: string;
            /** @description Such as utf-8 or windows-1253. */
            encoding: string;
            /** @description Number of captions. */
            count: number;
            /** @description Start of the first caption, in seconds. */
            start: number;
            /** @description End of the last caption, in seconds. */
            end: number;
            /** @description The first five captions. */
            preview: components["schemas"]["CaptionSample"][];
            /** @description What was left out or changed. */
            notes: components["schemas"]["ReadNote"][];
        };
        /** @description One caption as it was read. */
        CaptionSample: {
            /** @description In seconds. */
            start: number;
            /** @description In seconds. */
            end: number;
            /** @description The words, without markup. */
            text: string;
            /** @description The payload of the WebVTT cue. */
            webvtt: string;
        };
        /** @enum {string} */
        CardOrderState: "paid" | "fulfilled" | "unfulfilled" | "refunded" | "disputed";
        /** @description How selling by card is doing. */
        Cards: {
            /** @description Missing unless one is connected. */
            account?: components["schemas"]["StripeAccount"];
            /**
             * Format: date-time
             * @description When Stripe was last asked for its events.
             */
            polled_at?: string;
            /** @description Why work has failed that has not succeeded since: up to three reasons. */
            problem?: string;
            /** @description How many paid orders have no pass. */
            unfulfilled: number;
            /** @description Something else answers for Stripe, as in the demo. */
            stand_in?: boolean;
            /** @description How many orders need attention, including the unfulfilled ones. */
            attention?: number;
            /** @description Missing unless an account is connected. */
            options?: components["schemas"]["CardOptions"];
            /** @description The site sends email, which some options need. */
            sends_mail?: boolean;
            /** @description An account is connected, and a price was set at some time. */
            sells?: boolean;
        };
        /** @description What holds for all sales by card. The first three work only while the site sends email. */
        CardOptions: {
            /** @description Every footer links a form on which members cancel without signing in. */
            cancel_page: boolean;
            /** @description Every footer links a form on which customers withdraw from a purchase. */
            withdrawal_page: boolean;
            /** @description Members are reminded once a year of the price and the way to cancel. */
            yearly_notice: boolean;
            /** @description Buyers accept the site's terms on Stripe's page. */
            consent: boolean;
            /** @description What they accept. Missing for the built-in sentence, in their language. */
            consent_text?: string;
            /** @description Stripe asks for the buyer's address and VAT id, and issues invoices for single payments too. */
            invoices: boolean;
        };
        /** @description What can change about the options. Null turns one off. */
        CardOptionChanges: {
            cancel_page?: boolean | null;
            withdrawal_page?: boolean | null;
            yearly_notice?: boolean | null;
            /** @description The site must have terms, and Stripe's dashboard their URL. */
            consent?: boolean | null;
            /** @description Up to 600 characters. A link to the terms is added. */
            consent_text?: string | null;
            invoices?: boolean | null;
        };
        /** @description The account that gets the money. */
        StripeAccount: {
            /** @description Missing, like the currency, if the key may not read the account. */
            name?: string;
            currency?: string;
            /** @description False for a test key, which sells only on test chains. */
            live: boolean;
            /** Format: date-time */
            connected_at: string;
            /** @description Why the webhook could not be registered. Only the poll then finds payments, refunds and disputes. */
            webhook_problem?: string;
            /** @description Where members cancel, or change their cards. */
            portal_url?: string;
            /** @description Its grant was revoked. There are no checkouts until an owner confirms it, or connects a key. */
            paused?: boolean;
        };
        /** @description A price of a pass. */
        CardSale: {
            id: string;
            contract: components["schemas"]["Address"];
            price: string;
            /**
             * @description Set for a membership.
             * @enum {string}
             */
            every?: "month" | "year";
            /** @description How long a pass that is paid once is valid. Missing if it does not expire. */
            lasts_seconds?: number;
            tax?: boolean;
            no_resale?: boolean;
            promotion_codes?: boolean;
            /** Format: date-time */
            created_at: string;
            /** Format: date-time */
            ended_at?: string;
            /** @description The page on which it is bought. */
            url: string;
            /** @description Paid orders, except refunded and disputed ones. */
            sold: number;
            /** @description Set only by release 0.5, in which a price replaced the link to another shop. */
            replaced_url?: string;
            tax_on_top?: boolean;
            trial_days?: number;
            pass_codes?: boolean;
            /** @description With pass_codes, the product at Stripe to which a coupon can be limited. */
            stripe_product?: string;
        };
        /** @description The memberships of a pass. */
        CardMembers: {
            /** @description Those that are paid for today, including cancelled ones, or whose renewal is about to be charged. */
            count: number;
            /** @description Those whose last payment has failed, and which Stripe has not given up. */
            past_due: number;
            /** @description Those that began in the last 30 days, including members who came back. */
            new: number;
            /** @description Those that were cancelled in the last 30 days, by anybody and for any reason. */
            cancellations: number;
            /** @description The prices of those that will renew, with a twelfth of a yearly one, before discounts and fees. One for each currency. */
            monthly_income: string[];
            /** @description Those that will be charged again, without those that are being stopped. */
            renewing: number;
            /** @description Those whose renewal is to be stopped, which Stripe has yet to confirm. */
            stopping: number;
        };
        /** @description An order that was paid by card. Its buyer is in the claim link with its token id. */
        CardOrder: {
            id: string;
            sale: string;
            contract: components["schemas"]["Address"];
            token_id?: string;
            /** @description With paid, the pass is being minted or renewed. */
            state: components["schemas"]["CardOrderState"];
            detail?: string;
            /** @description What was paid, for a membership the last time. */
            amount: string;
            /** @description The part of that which was refunded. */
            refunded?: string;
            /** @description The id of that payment at Stripe. */
            stripe_payment?: string;
            /** @description It was paid with a test card. */
            test?: boolean;
            /** Format: date-time */
            created_at: string;
            membership?: components["schemas"]["Membership"];
            /** @description The membership from which its buyer has changed plans, or come back. */
            replaces?: string;
            /** @description An order for the same wallet or email address that pays for the same time. */
            duplicate_of?: string;
            /** @description Why somebody must look at it; detail says what to do. More kinds may be added to these: unfulfilled, duplicate, refund_failed, dispute_won, paid_without_pass, invoice_delayed, ended_early, renewed_by_hand, unknown_state, paid_on_chain, withdrawn, withdrawal_unconfirmed, charged_after_cancelling, paid_without_videos, replaced. */
            attention?: string;
            /** @description The sentence that its buyer accepted at the checkout, in Markdown. */
            consent?: string;
            /** @description It began with a free trial. */
            had_trial?: boolean;
            /**
             * Format: date-time
             * @description When its renewals were cancelled on the site's own pages.
             */
            cancelled_at?: string;
            /**
             * Format: date-time
             * @description When a withdrawal from it was received.
             */
            withdrawn_at?: string;
            /** @description Its payments, refunds and disputes, the oldest first. */
            entries?: components["schemas"]["CardOrderEntry"][];
        };
        /** @description A movement of money. A refund that has failed and a dispute that was won have none. */
        CardOrderEntry: {
            /** Format: date-time */
            time: string;
            /** @enum {string} */
            kind: "purchase" | "membership" | "refund" | "dispute";
            /** @description Negative for a refund or a dispute, as in -9 EUR. */
            amount: string;
        };
        /** @description The payments that renew a pass. */
        Membership: {
            /**
             * @description With ending, it is cancelled for the end of its period.
             * @enum {string}
             */
            state: "active" | "past_due" | "ending" | "ended";
            /** @description Before any discount. Another interval at Stripe is converted to a month or a year. */
            price: string;
            /** @enum {string} */
            every: "month" | "year";
            /**
             * Format: date-time
             * @description The end of the last paid or free period. The pass is valid for two more days.
             */
            paid_until: string;
            portal_url?: string;
            /** @description Missing while it is paid as agreed. More reasons may be added to these: trial, free_period, invoice_delayed, invoice_open, payment_failed, confirmation_needed, unpaid, paused, nothing_to_watch, replaced, unknown. */
            reason?: string;
            /** @description Where an open invoice is paid or confirmed. Only the member gets it. */
            invoice_url?: string;
            /** @description Tax may be added to the price. */
            tax_on_top?: boolean;
        };
        /** @description All sales, newest first. With a live key, the figures leave out test orders. */
        ListCardSalesResponse: {
            card_sales: components["schemas"]["CardSale"][];
            /** @description From single payments, less refunds and disputes, before fees. One for each currency. */
            income: string[];
            /** @description Missing if no membership was ever on sale. */
            members?: components["schemas"]["CardMembers"];
            /** @description Why no checkout can start now. */
            problem?: string;
            /** @description How many videos offer these sales. The others would not accept their passes. */
            offers: number;
            /** @description none_yet if the open prices have only scheduled videos, which buyers are told; gone if they are not on sale, because the pass, or a course of the bundle, has no playable or scheduled paid video. */
            videos?: string;
        };
        /** @description A page of orders. */
        ListCardOrdersResponse: {
            card_orders: components["schemas"]["CardOrder"][];
            total: number;
            next_page_token?: string;
        };
        /** @description How many memberships are being stopped. */
        StopRenewalsResponse: {
            stopping: number;
        };
        /** @description A chain, as its watchers report it. */
        Chain: {
            id: number;
            name: string;
            head: number;
            hash: components["schemas"]["Hash"];
            /** @description Time since the head was last confirmed. */
            age_ms: number;
            watched: boolean;
            /** @description The nodes that watch it. */
            nodes: string[];
            /** @description Null if no watcher has reported it. */
            gas: components["schemas"]["Gas"] | null;
            /** @description State of each watcher that answered. */
            watchers: components["schemas"]["ChainWatcher"][];
            /** @description True if the watcher that reports the head rests, because nobody needs the chain. A high age is then no fault. */
            resting?: boolean;
            /** @description What each provider bills for the watchers and this origin together. */
            costs?: components["schemas"]["ProviderCost"][];
        };
        /** @description What a site costs at a provider of a chain: its calls and its subscriptions, in the provider's own unit. */
        ProviderCost: {
            host: string;
            /** @description The provider whose published prices apply. */
            tariff: string;
            /** @description True if the host's own prices are unknown. */
            assumed: boolean;
            unit: string;
            /** @description For 30 days at the measured rate. */
            units_per_month: number;
            /** @description For 30 days without viewers. Like the next field, it is calculated until it has been measured for three minutes. */
            units_per_idle_month: number;
            /** @description For an hour in which anybody watches. */
            units_per_watched_hour: number;
            calls_per_month: number;
            /** @description Time over which the rate was measured: since a node started, and at most a week. */
            measured_over_ns: number;
            /** @description The free plan has free_units for every free_days. */
            free_units: number;
            free_days: number;
            /** @description For how many hours of those days somebody can watch within the free plan. */
            free_hours: number;
        };
        /** @description A node's view of a chain that it watches. */
        ChainWatcher: {
            node: string;
            chain: number;
            head: components["schemas"]["Block"];
            /** @description Time since the head was last confirmed, negative if never. */
            age_ns: number;
            gas?: components["schemas"]["Gas"];
            /** @description Latest final block. Missing if unknown. */
            finalized?: number;
            /** @description Measured block time. */
            block_time_ns?: number;
            /** @description Number of providers that must agree. */
            quorum?: number;
            providers?: components["schemas"]["Provider"][];
            /** @description True while nobody needs the chain and its head is read on schedule. A high age is then no fault. */
            resting?: boolean;
        };
        /** @description An RPC provider of a watcher. */
        Provider: {
            host: string;
            /** @description Connected now. */
            used: boolean;
            /**
             * @description State of its circuit breaker.
             * @enum {string}
             */
            state: "closed" | "half-open" | "open";
            head: number;
            /** @description Time since it reported the head. */
            head_age_ns: number;
            /** @description Compared with the highest known head. */
            behind_blocks: number;
            /** @description Since the node started. */
            failures: number;
            last_error?: string;
            error_age_ns?: number;
            /** @description Since midnight UTC. */
            calls_today: number;
            calls_per_day?: number;
            calls_per_second?: number;
            /** @description Blocks in one eth_getLogs call. Missing if unknown. */
            log_range?: number;
            /** @description How several reads are combined. */
            reads?: string;
            /** @description Helper contracts that the chain does not have. */
            lacks?: string[];
            /** @description This node's calls in 30 days, at the rate that it has measured. Missing if it has made none. */
            projected_calls_per_month?: number;
            /** @description Time over which that rate was measured: since the node started, and at most a week. */
            measured_over_ns?: number;
        };
        /** @description The chain's gas prices in wei, per unit of gas except l1_data_fee. */
        Gas: {
            block_number: number;
            /** @description Time since it was read. */
            age_ns: number;
            /** @description Base fee of the next block. */
            base_fee: number;
            /** @description 10th percentile of the tips over the gas of the last 20 blocks. */
            tip_low: number;
            /** @description Median tip. */
            tip: number;
            /** @description 90th percentile of the tips. */
            tip_high: number;
            /** @description Base fee plus usual tip. */
            price: number;
            /** @description What a rollup adds for a pass transfer. Missing if nothing. */
            l1_data_fee?: number;
            /** @description Median of the price over the last day. */
            day_median: number;
            /** @description Median price of each hour, latest last. */
            hours: number[];
            /** @description Price above which the operator is alerted. Missing if there is none. */
            limit?: number;
            above: boolean;
        };
        /** @description A page of chains. */
        ListChainsResponse: {
            chains: components["schemas"]["Chain"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description Watchers that did not answer. */
            missing: string[];
        };
        /** @description What was read from a list of chapters. */
        ChapterList: {
            /** @description By their start. */
            chapters: components["schemas"]["ListedChapter"][];
            notes: components["schemas"]["ReadNote"][];
        };
        /** @description A chapter in a list. */
        ListedChapter: {
            /** @description Seconds from the start of the video. */
            start: number;
            title: components["schemas"]["Title"];
            /** @description The line that has its start, from 1. */
            line: number;
        };
        /** @description All checks of this origin. */
        SiteChecks: {
            checks: components["schemas"]["SiteCheck"][];
            /** Format: date-time */
            checked_at: string;
        };
        /** @description The state of one thing that the site needs. */
        SiteCheck: {
            /** @description chain, paying_account, cards, mail, backups, videos, nodes, webhooks, sso or alerts. Later releases may add more. */
            name: string;
            /**
             * @description A warning needs attention or is untried; off is not set up.
             * @enum {string}
             */
            state: "ok" | "warning" | "failing" | "off";
            /** @description What that means for the site. */
            summary: string;
            /** @description What has happened. Without the scope `nodes:read`, it repeats the summary. */
            detail: string;
            /** @description What to do. Empty if the state is ok. */
            remedy: string;
            /**
             * Format: date-time
             * @description When it began to fail.
             */
            since?: string;
            /** @description The contract of the first pass that the detail names, and its chain. */
            pass?: components["schemas"]["Address"];
            chain?: number;
        };
        /** @description Who is emailed when a check fails. */
        Alerts: {
            addresses: string[];
            /** @description The operator has set `origin.mail`. */
            sends_mail: boolean;
            /** @description The newest alert or test for each address that has had one recently. */
            last_emails: components["schemas"]["AlertEmail"][];
        };
        /** @description What became of an alert or a test email. */
        AlertEmail: {
            address: string;
            /** @enum {string} */
            state: "waiting" | "sent" | "refused";
            /** @description Why it waits, or was refused. */
            detail?: string;
            /**
             * Format: date-time
             * @description When it was queued, or else when it reached its state.
             */
            at: string;
        };
        /** @description An order, and what became of it. */
        ClaimLink: {
            /** @description Empty once its wallet is erased. */
            order_id: string;
            name?: string;
            token_id: string;
            /**
             * @description `ended`: the link was revoked or `paid_until` has passed, and asking again gives a working one. `kept`: the order is cancelled, but its pass has gone to another wallet. `failed`: the contract refused to mint or to burn.
             * @enum {string}
             */
            state: "open" | "ended" | "claiming" | "claimed" | "failed" | "cancelling" | "cancelled" | "kept";
            /** @description Why it waits or failed. */
            detail?: string;
            /** @description That claimed it, or that it was moved to. */
            wallet?: components["schemas"]["Address"];
            lasts_seconds?: number;
            /** Format: date-time */
            created_at: string;
            /** @description Only in the answer to a request for the link. Its fragment is a secret. */
            url?: string;
            /** @description The order is cancelled, but the transaction that burns its pass still waits or has failed. */
            can_still_watch?: boolean;
            /** @description Only when a link is made: the unused links cost more than a day's share of the budget, or than the account has. */
            warning?: string;
            /** @description Of the buyer. */
            email?: string;
            /**
             * Format: date-time
             * @description When the pass will end, if an imported list has said so. Only until the link is used.
             */
            paid_until?: string;
            /**
             * @description Of the email with this link. `sent`: the server has accepted it. `skipped`: the order ended before that.
             * @enum {string}
             */
            mail_state?: "waiting" | "sent" | "refused" | "skipped";
            /** @description Why the email waits, or was not sent. */
            mail_detail?: string;
            /**
             * Format: date-time
             * @description When it was asked for, or else when it reached its state.
             */
            mail_at?: string;
            /** @description Of its emails, such as `de`. Missing if it is not known. */
            language?: string;
            /** @description Only a cancellation has named the order. Its id is mistyped, or its payment has not been reported yet. */
            unknown?: boolean;
        };
        /** @description A person or order of a list. */
        ListedOrder: {
            order_id: string;
            name?: string;
            email?: string;
            /** Format: date-time */
            paid_until?: string;
            /** @description In the file, from 1. */
            line?: number;
            /**
             * @description Of the buyer's order before the import. Missing if there was none.
             * @enum {string}
             */
            state?: "open" | "ended" | "claiming" | "claimed" | "failed" | "cancelling" | "cancelled" | "kept";
            /**
             * Format: date-time
             * @description With `renew`, the new expiry of the pass.
             */
            renewed_until?: string;
        };
        /** @description A status or a product that a list has. */
        ListedValue: {
            value: string;
            rows: number;
            /** @description Whether its rows can get a link. */
            taken: boolean;
        };
        /** @description What was read, and the links. */
        ImportClaimLinksResponse: {
            orders: components["schemas"]["ListedOrder"][];
            headings: string[];
            /** @description That has the ids, from 1. */
            column: number;
            notes: components["schemas"]["ReadNote"][];
            /** @description A file with the columns name, order_id, url, state, email and paid_until. Missing after a dry run. */
            csv?: string;
            /** @description The unused links cost more than a day's share of the budget, or than the account has. A dry run counts the links that it would make. */
            warning?: string;
            /** @description The 100 most frequent of each. */
            statuses: components["schemas"]["ListedValue"][];
            products: components["schemas"]["ListedValue"][];
            /** @description With `mail`, how many emails are sent, or would be. */
            emails?: number;
            /** @description How many passes go to email accounts, or would. Only with `deliver`. */
            accounts?: number;
            /** @description How many orders are cancelled because the list shows them as refunded, or would be. */
            cancelled?: number;
        };
        /** @description A page of orders. */
        ListClaimLinksResponse: {
            claim_links: components["schemas"]["ClaimLink"][];
            /** @description How many orders of the collection are in each state. */
            counts: {
                [key: string]: number;
            };
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description How many of their emails are in each state. */
            mail_counts?: {
                [key: string]: number;
            };
        };
        /** @description What was reissued. */
        ReissueClaimLinksResponse: {
            links: number;
            /** @description How many of them are sent by email. Request the others by their orders' ids. */
            emails: number;
        };
        /** @enum {string} */
        NodeRole: "origin" | "edge" | "watcher" | "dns" | "worker";
        /** @description An invitation for a machine to join the cluster. */
        NodeInvitation: {
            id: string;
            /** @enum {string} */
            state: "open" | "used" | "revoked" | "expired";
            roles: components["schemas"]["NodeRole"][];
            region?: string;
            /** @description Name that the new node must have. Missing if it may have any. */
            name?: string;
            /** Format: date-time */
            created_at: string;
            /** Format: date-time */
            expires_at: string;
            /** @description Node that used the invitation. */
            node?: string;
            /** @description Code for `streamgate join`. Only in the answer to the request that made the invitation. */
            code?: string;
            /** @description Any number of machines can use the code. */
            reusable: boolean;
            /** @description Who created it, in the form of actor in the audit log. */
            created_by?: string;
        };
        /** @description A node that has not applied a change yet. */
        PendingNode: {
            node: string;
            reason: string;
        };
        /** @description Which nodes have applied a change. */
        Confirmation: {
            /** @description Nodes that have applied the change. */
            confirmed: string[];
            /** @description Nodes that have not confirmed the change yet. They are told until they do. */
            pending: components["schemas"]["PendingNode"][];
        };
        /** @description The state of a rotation. */
        KeyRotation: {
            /** @description Id of the key that all nodes encrypt with. */
            key: string;
            /** @description No node has another key. */
            finished: boolean;
            /** @description Nodes that have the key. */
            nodes: string[];
            /** @description Nodes that were seen before and are missing. Finishing would lock them out. */
            away: string[];
            cluster_secret?: components["schemas"]["SecretReplacement"];
        };
        /** @description How far a new secret of the cluster has got. Viewers stay signed in. */
        SecretReplacement: {
            /** @description The old secret is only accepted for what was issued before the replacement. */
            replaced: boolean;
            /** @description Why the replacement could not start. */
            reason?: string;
            /** @description Nodes that do not have the new secret yet. */
            pending: components["schemas"]["PendingNode"][];
            /** @description Nodes that lose the secret when they restart, because they cannot write their file. */
            unsaved: components["schemas"]["PendingNode"][];
        };
        /** @description All edges for a client, the best first, and what each DNS server answers. */
        Steering: {
            client: string;
            /** @description The network around the client that gets the same answer. */
            network: string;
            /** @description Where the client is. Empty if unknown. */
            place: string;
            edges: {
                edge: string;
                url: string;
                /** @description False for an edge that gets no viewers as long as others are usable. */
                usable: boolean;
                /** @description Lower is better. */
                cost_ms: number;
                reasons: string[];
            }[];
            dns: {
                node: string;
                addresses: string[];
                /** @description The server ranks the edges in another order. */
                differs?: boolean;
                /** @description Why there is no answer. */
                error?: string;
            }[];
        };
        /** @description A page of invitations. */
        ListNodeInvitationsResponse: {
            node_invitations: components["schemas"]["NodeInvitation"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description 1 to 200 printable characters as people count them (an emoji is one), at most 8192 bytes */
        Title: string;
        /** @description An account or a contract. In mixed case, the EIP-55 checksum must be correct. */
        Address: string;
        /** @description 32 bytes in hex */
        Hash: string;
        VideoID: string;
        /**
         * @description A number with a unit, such as 30s, 15m or 24h
         * @example 24h
         */
        Duration: string;
        /** @default 50 */
        PageSize: number;
        /** @description next_page_token of the previous page */
        PageToken: string;
        /** @description Fields that the answer has, such as id,title. In a list, those of its items. All if missing. */
        Fields: string;
        /** @description Fields that change, such as title,description. One that is named and has no value is reset. If missing, those in the body change. */
        UpdateMask: string;
        /** @description An error (RFC 9457). */
        Problem: {
            /** @description https://streamgate.dev/problems/ and a stable name. */
            type: string;
            title: string;
            /** @description The HTTP status. */
            status: number;
            /** @description What to do. */
            detail?: string;
            /** @description JSON pointer, parameter or header that is wrong. */
            field?: string;
            /** @description Id of the request, to quote in a support request. */
            request_id?: string;
            /** @description The rule that refuses a viewer: one of the gate, or site or link. */
            rule?: string;
            /** @description What would satisfy the rule. */
            satisfy?: string;
            /** @description The viewer's wallet. */
            wallet?: components["schemas"]["Address"];
            /** @description The chain and the block at which the gate refuses. */
            chain_id?: number;
            block_number?: number;
            /** @description Only confirmations are missing. */
            pending?: boolean;
            /** @description What each rule of the gate asks for, and what the wallet has. */
            rules?: Record<string, unknown>[];
            rules_omitted?: number;
            /** @description Where viewers get a pass. */
            link?: components["schemas"]["PassLink"];
            /** @description The signed record of the refusal. */
            receipt?: Record<string, unknown>;
        };
        /** @description A page where viewers get a pass. */
        PassLink: {
            url: string;
            host: string;
            /** @description What is there, in the creator's words. */
            words?: string;
        };
        /** @description A check that could not be done when a gate or an offer was set. */
        Warning: {
            /** @description JSON pointer into the body. */
            field: string;
            detail: string;
        };
        /** @description A part of a file or list that was left out or changed when it was read. At most 200 are listed; further ones are counted in a last note. */
        ReadNote: {
            /** @description Counts from 1. Missing for a note about the whole input. */
            line?: number;
            /** @description `left_out`, `changed`, or `notice` for a part that was taken as it is but deserves a look. */
            kind: string;
            /** @description The start of that part of the input. */
            text?: string;
            reason: string;
        };
        /** @description A block of a chain. */
        Block: {
            chain_id: number;
            block_number: number;
            block_hash: components["schemas"]["Hash"];
            /** Format: date-time */
            block_time: string;
        };
        /** @description The block at which a list is true. Hash and time are missing for an old block. */
        IndexedBlock: {
            chain_id: number;
            block_number: number;
            block_hash?: components["schemas"]["Hash"];
            /** Format: date-time */
            block_time?: string;
        };
        /** @description A token of a contract. */
        TokenRef: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description In decimal. Empty if the contract only tells amounts. */
            token_id: string;
        };
        /** @description A contract that gates name. */
        Contract: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description Ids of the videos. */
            videos: string[];
            index?: components["schemas"]["IndexState"];
        };
        /** @description State of a contract's index. */
        IndexState: {
            /**
             * @description doubted: its events are incomplete; stopped: the contract is too large.
             * @enum {string}
             */
            state: "missing" | "backfilling" | "complete" | "doubted" | "stopped";
            /** @enum {string} */
            kind?: "unknown" | "erc721" | "erc1155" | "erc20";
            /** @description Latest indexed block. */
            through: number;
            /** @description Latest block of the chain. */
            head: number;
            percent: number;
            /** @description Time until the history is indexed. 0 if it is, or if unknown. */
            eta_seconds: number;
            transfers: number;
            bytes: number;
            /** @description Why it is missing, doubted or stopped. */
            reason?: string;
        };
        /** @description A token and its owner at a block. */
        Token: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description In decimal. */
            token_id: string;
            owner: components["schemas"]["Address"];
            block_number: number;
        };
        /** @description What a wallet holds of a contract. */
        Holding: {
            wallet: components["schemas"]["Address"];
            /** @description In decimal. Missing if the amount is for all tokens. */
            token_id?: string;
            /** @description Number of tokens or units, in decimal. */
            amount: string;
        };
        /** @description A transfer of tokens. */
        Movement: {
            block_number: number;
            log_index: number;
            /** @description Index of the transfer within its event. */
            sub_index: number;
            /** @enum {string} */
            what: "transfer" | "mint" | "burn" | "use";
            /** @description In decimal. */
            token_id?: string;
            /** @description Last token of a range (ERC-2309). */
            last_token_id?: string;
            from: components["schemas"]["Address"];
            to: components["schemas"]["Address"];
            /** @description In decimal. */
            value: string;
            /** @description In a wallet's history: the balance afterwards, in decimal. */
            balance?: string;
        };
        /** @description A page of contracts. */
        ListContractsResponse: {
            contracts: components["schemas"]["Contract"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description What was found, or why nothing was. */
        LookUpContractResponse: {
            found: {
                chain: number;
                chain_name: string;
                address: components["schemas"]["Address"];
                /** @enum {string} */
                kind: "erc721" | "erc1155" | "erc20";
                name: string;
                symbol: string;
                /** @description Tokens, or units of the smallest size, in decimal. */
                supply?: string;
                decimals?: number;
                /** @description If they are indexed. */
                holders?: number;
                /** @description If the link names one. */
                token_id?: string;
                indexed: boolean;
                /** @description A rule erc4907_user works. */
                rentable?: boolean;
                /** @description A rule erc5643 works. */
                expiring?: boolean;
            }[];
            problem?: {
                /** @enum {string} */
                kind: "unreadable" | "unknown-chain" | "wallet" | "nothing" | "other" | "no-answer" | "unknown-name";
                detail: string;
            };
        };
        /** @description A page of holders. It may be short although more pages follow. */
        ListHoldersResponse: {
            holders: components["schemas"]["Holding"][];
            at: components["schemas"]["IndexedBlock"];
            index: components["schemas"]["IndexState"];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A page of transfers. It may be short although more pages follow. */
        ListHolderHistoryResponse: {
            history: components["schemas"]["Movement"][];
            at: components["schemas"]["IndexedBlock"];
            index: components["schemas"]["IndexState"];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A page of transfers. It may be short although more pages follow. */
        ListTransfersResponse: {
            transfers: components["schemas"]["Movement"][];
            at: components["schemas"]["IndexedBlock"];
            index: components["schemas"]["IndexState"];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A page of tokens. It may be short although more pages follow. */
        ListTokensResponse: {
            tokens: components["schemas"]["Token"][];
            at: components["schemas"]["IndexedBlock"];
            index: components["schemas"]["IndexState"];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A page of transfers. It may be short although more pages follow. */
        ListTokenHistoryResponse: {
            history: components["schemas"]["Movement"][];
            at: components["schemas"]["IndexedBlock"];
            index: components["schemas"]["IndexState"];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @enum {string} */
        CustomerState: "held" | "arriving" | "failed" | "unclaimed" | "taking_back" | "expired" | "ended";
        /** @enum {string} */
        CustomerPayment: "failed" | "duplicate" | "cancelled";
        /** @enum {string} */
        CustomerCause: "none" | "payment_failed" | "unclaimed" | "arriving" | "not_arrived" | "refunded" | "disputed" | "stranded" | "expired" | "ended" | "pass_elsewhere" | "seats_taken" | "site_not_allowed" | "rule_changed" | "no_pass";
        /** @description A person and their passes. */
        Customer: {
            /** @description It may change when a link is claimed or a wallet erased. The earlier one keeps working. */
            id: string;
            name?: string;
            email?: string;
            /** @description Those of their passes, and then those from which their passes were moved. */
            wallets: components["schemas"]["Address"][];
            /** @description That of their first pass. */
            state: components["schemas"]["CustomerState"];
            /**
             * Format: date-time
             * @description Their first order or gift. Missing if they only bought on the chain.
             */
            since?: string;
            /**
             * Format: date-time
             * @description The next end of a valid pass. If all have expired, the last one.
             */
            ends_at?: string;
            /** @description Missing if they have not watched in 400 days. */
            last_viewing?: components["schemas"]["CustomerViewing"];
            /** @description In the order of the states, then the newest first. A list has 20 at most, and GetCustomer 200. */
            passes: components["schemas"]["CustomerPass"][];
            pass_count: number;
            /** @description Up to 100 videos, the most recent first. Only GetCustomer has them. */
            viewings?: components["schemas"]["CustomerViewing"][];
            /** @description Those of `wallets` that may be somebody else's, because a replaced link or a recovery took a pass from them. */
            displaced_wallets?: components["schemas"]["Address"][];
            /** @description The marks of all their passes. */
            payment?: components["schemas"]["CustomerPayment"][];
            /** @description Only GetCustomer has it. */
            diagnosis?: components["schemas"]["CustomerDiagnosis"];
            /** @description Up to 200 entries, the newest first. Only GetCustomer has them. */
            history?: components["schemas"]["CustomerEntry"][];
        };
        /** @description The likeliest reason why a customer cannot watch. */
        CustomerDiagnosis: {
            /** @description The first of these that applies: - payment_failed: a membership's last payment is past due or unpaid. - unclaimed, arriving, not_arrived, refunded, disputed, expired, ended: why they have no valid pass. - stranded: their passkey belongs to an earlier domain. - seats_taken, pass_elsewhere, site_not_allowed, rule_changed, expired, ended: why they were refused or cut off in the last seven days. That does not count if the wallet was admitted afterwards, or if they then paid, or got, moved or recovered a pass. With pass_elsewhere, they signed in with a wallet of theirs that does not have the pass. - unclaimed, arriving, not_arrived: they have a valid pass, and are owed another. - no_pass: they were refused, and none of their passes opens that video. - none: nothing of this kind is known. */
            cause: components["schemas"]["CustomerCause"];
            /**
             * Format: date-time
             * @description When the payment was due, the pass expired or the customer was kept out.
             */
            time?: string;
            pass_name?: string;
            /**
             * Format: date-time
             * @description Set if the pass still works although its payment has failed.
             */
            valid_until?: string;
            /** @description From which the customer was kept out. */
            video?: string;
            title?: string;
        };
        /** @description A line of a customer's history. */
        CustomerEntry: {
            /** Format: date-time */
            time: string;
            /**
             * @description Payments, refunds and disputes reach back to the first order. payment_failed is listed while the payment is missing, with the time when it was due. Each order has its last cancellation or withdrawal unless that was undone, and each pass its last replacement and recovery, its recent moves and its expiry. signed_in lists the devices that are signed in now. refused, cut_off, restored and taken_back cover 30 days, and 50 events for each of 20 wallets. Repeats within ten minutes are one entry; cut-offs of idle sessions, and waiting for confirmations, are left out.
             * @enum {string}
             */
            kind: "paid" | "refunded" | "disputed" | "payment_failed" | "cancelled" | "withdrawn" | "link_created" | "received" | "link_replaced" | "recovered" | "moved" | "expired" | "taken_back" | "signed_in" | "refused" | "cut_off" | "restored";
            pass_name?: string;
            /** @description Negative if it went back. */
            amount?: string;
            /** @description Of a refusal or a cut-off. */
            reason?: components["schemas"]["CustomerCause"];
            video?: string;
            title?: string;
            /** @description These three describe a device that is signed in to their email account. */
            browser?: string;
            system?: string;
            /** Format: date-time */
            used_at?: string;
        };
        /** @description A pass that a customer has, had or is owed. */
        CustomerPass: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description Missing for a contract that was not made here. */
            pass_name?: string;
            token_id: string;
            state: components["schemas"]["CustomerState"];
            /**
             * @description Why it has ended.
             * @enum {string}
             */
            reason?: "cancelled" | "link_ended" | "taken_back" | "passed_on" | "burnt";
            /** @description Why its last transaction waits or failed. */
            detail?: string;
            /**
             * @description Missing if the origin does not know how they got it.
             * @enum {string}
             */
            source?: "gift" | "link" | "sale" | "card";
            order_id?: string;
            wallet?: components["schemas"]["Address"];
            /** @description The wallet is the account of a passkey. */
            passkey?: boolean;
            /**
             * Format: date-time
             * @description When it was ordered or given.
             */
            since?: string;
            /**
             * Format: date-time
             * @description Only read for collections that were made here.
             */
            ends_at?: string;
            /** @description The wallet is an email account, whose passkey the origin holds. */
            in_account?: boolean;
            /** @description A member's last payment has failed, another order pays for the same time, or they have cancelled or withdrawn. */
            payment?: components["schemas"]["CustomerPayment"][];
        };
        /** @description The last time that a customer played a video. */
        CustomerViewing: {
            video: string;
            /** @description Missing if the video is deleted. */
            title?: string;
            /** Format: date-time */
            time: string;
        };
        /** @description A page of customers. */
        ListCustomersResponse: {
            customers: components["schemas"]["Customer"][];
            /** @description On all pages. */
            total: number;
            /** @description How many each value of `state` would select. */
            counts: {
                [key: string]: number;
            };
            /** @description All passes that have customers, whatever the filters are. */
            passes: {
                chain: number;
                contract: components["schemas"]["Address"];
                pass_name?: string;
                counts: {
                    [key: string]: number;
                };
            }[];
            /** @description False if sold or transferred passes, or end dates, may be missing. */
            complete: boolean;
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description How many customers have each mark of `payment`, whatever the filters are. */
            payments: {
                [key: string]: number;
            };
        };
        /** @description What a sign-out has ended. */
        SignOutCustomerResponse: {
            devices: number;
        };
        /** @description The earnings of a period. With a live key, payments with test cards are left out. */
        Earnings: {
            /** @description One for each month and currency in which money has moved, the oldest first. */
            months: components["schemas"]["MonthEarnings"][];
            /** @description The last month of the period. */
            month: string;
            /** @description The payments of that month. The largest sum of each currency is first. */
            plans: components["schemas"]["PlanEarnings"][];
            /** @description The last ten movements of the period, the newest first. */
            latest: components["schemas"]["LatestPayment"][];
            /** @description Today's, of all passes. Missing if no membership was ever on sale. */
            members?: components["schemas"]["SiteMembers"];
            /** @description The figures include payments with test cards. */
            test?: boolean;
            /** @description Orders of an earlier release that have not been read from Stripe again. Their earlier renewals are missing. */
            unread?: number;
        };
        /** @description The sums of one month in one currency. A refund or a dispute counts in the month in which it was made. */
        MonthEarnings: {
            month: string;
            currency: string;
            payments: number;
            paid: string;
            refunds: number;
            refunded: string;
            /** @description Those that are open or lost. */
            disputes: number;
            disputed: string;
            /** @description Paid, less refunded and disputed. It can be negative, as in -9 EUR. */
            earned: string;
            /** @description The payments that were not for a membership. */
            purchases: number;
            /** @description These two add up to earned. */
            from_purchases: string;
            from_memberships: string;
        };
        /** @description The payments for a pass, of one interval and in one currency. */
        PlanEarnings: {
            pass: components["schemas"]["Address"];
            pass_name: string;
            /**
             * @description Missing for purchases.
             * @enum {string}
             */
            every?: "month" | "year";
            payments: number;
            paid: string;
        };
        /** @description A payment, a refund or a dispute, with its buyer. */
        LatestPayment: {
            /** Format: date-time */
            time: string;
            /** @enum {string} */
            kind: "purchase" | "membership" | "refund" | "dispute";
            /** @description Negative for a refund or a dispute. */
            amount: string;
            order: string;
            pass: components["schemas"]["Address"];
            pass_name: string;
            /** @enum {string} */
            every?: "month" | "year";
            /** @description It is the first payment of a membership. */
            first?: boolean;
            /** @description The id for GetCustomer. It, the name and the address are missing after an erasure. */
            customer?: string;
            name?: string;
            email?: string;
        };
        /** @description The fields are as in CardMembers. */
        SiteMembers: {
            count: number;
            past_due: number;
            new: number;
            cancellations: number;
            monthly_income: string[];
        };
        /** @enum {string} */
        EventType: "access.granted" | "access.denied" | "access.revoked" | "access.restored" | "viewing.started" | "viewing.ended" | "viewing.moved" | "viewing.idle" | "viewing.resumed" | "video.created" | "upload.completed" | "video.ready" | "video.errored" | "video.published" | "video.unpublished" | "video.deleted" | "gate.updated" | "live.started" | "live.interrupted" | "live.ended" | "pass.claimed" | "pass.moved" | "pass.taken_back" | "pass.kept" | "pass.failed" | "order.paid" | "order.renewed" | "order.refunded" | "order.disputed" | "order.unfulfilled" | Since<"0.6", "order.cancelled"> | Since<"0.6", "order.withdrawn"> | Since<"0.6", "order.resumed"> | Since<"0.6", "check.failing"> | Since<"0.6", "check.recovered">;
        /** @description Something that happened to a video or a viewer. */
        Event: {
            /** @description Ids sort by the time at which the origin got the event. */
            id: string;
            type: components["schemas"]["EventType"];
            /**
             * Format: date-time
             * @description When it happened.
             */
            time: string;
            video?: string;
            /** @description Of the video, at that time. */
            title?: string;
            session?: string;
            wallet?: components["schemas"]["Address"];
            region?: string;
            /** @description The edge. */
            node?: string;
            data?: components["schemas"]["EventData"];
        };
        /** @description What an event adds, by its type. */
        EventData: {
            /** @description access.*: the rule that decided. */
            rule?: string;
            /** @description access.*: why, in words. */
            sentence?: string;
            chain_id?: number;
            block_number?: number;
            block_hash?: components["schemas"]["Hash"];
            log_index?: number;
            /** @description access.*: milliseconds from the request or the change on the chain until the decision was in force. */
            took_ms?: number;
            /**
             * Format: date-time
             * @description access.*: when the session ends, unless it is renewed, which has no event.
             */
            until?: string;
            /** @description access.*: the signed record of the decision. */
            receipt?: components["schemas"]["Receipt"];
            /** @description access.revoked: right-lost, gate-changed, seats-taken, sign-in or site-not-allowed. viewing.ended: closed, session-expired or unused. video.errored: why processing failed. pass.failed: why the step failed, in words. order.unfulfilled: why there is no pass. check.*: the summary of the check. */
            reason?: string;
            /** @description viewing.*: how long the session was open. */
            seconds?: number;
            /** @description Other types: the video's state. */
            state?: string;
            /** @description video.ready: true if a new file has replaced the video's earlier one. */
            replaced?: boolean;
            /** @description Whether an undo has brought that file back. */
            undone?: boolean;
            /** @description access.granted and viewing.started: computer, phone, tablet, tv or other. */
            device?: string;
            /** @description pass.*, order.*: the collection. */
            contract?: components["schemas"]["Address"];
            /** @description pass.*, order.*: the pass. Missing if the event is about a collection or a sale. */
            token_id?: string;
            /** @description pass.*: the order of the pass's claim link. order.*: the order by card. */
            order_id?: string;
            /** @description pass.failed: deploy, sell, mint, renew, move or take_back. */
            step?: string;
            /** @description pass.failed: the sale, if the step is sell. */
            sale?: components["schemas"]["Address"];
            /** @description access.*: true if the session was opened before its video's start, and has not played yet. */
            waiting?: boolean;
            /** @description access.*: true if the edge does not hear from the session's viewer. */
            idle?: boolean;
            /** @description access.revoked: the token whose transfer ended the right, if one did. */
            transfer?: components["schemas"]["TokenLoss"];
            /** @description access.denied: true if the viewer has the right, and only its confirmations are missing. */
            pending?: boolean;
            /** @description order.*: the last payment, such as `9.50 EUR`. */
            amount?: string;
            /**
             * Format: date-time
             * @description order.*: the end of a member's last paid period.
             */
            paid_until?: string;
            /** @description order.*: true if it was paid with a test card. */
            test?: boolean;
            /** @description check.*: its name in GET /v1/checks. */
            check?: string;
        };
        /** @description A token that has left a viewer's wallet. */
        TokenLoss: {
            contract: components["schemas"]["Address"];
            /** @description Missing for a coin. */
            token_id?: string;
            burned?: boolean;
        };
        /** @description A page of events. */
        ListEventsResponse: {
            events: components["schemas"]["Event"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description What was erased. */
        EraseEventsResponse: {
            /** @description Events that were deleted. */
            deleted: number;
            /** @description Audit lines from which the wallet was removed. */
            audit_lines?: number;
            /** @description Links to accounts at sites that were ended. */
            viewer_links?: number;
        };
        /** @description Why a wallet may or may not watch. */
        Explanation: {
            allowed: boolean;
            /** @description The wallet has the right, but for fewer blocks than the gate's confirmations. */
            pending: boolean;
            rule: string;
            reason: string;
            /** @description What the wallet needs to pass the gate. */
            satisfy?: string;
            blocks: components["schemas"]["Block"][];
            /** @description The tokens that give the right. */
            tokens: components["schemas"]["TokenRef"][];
            /**
             * Format: date-time
             * @description When the right expires, in chain time.
             */
            until?: string;
            /** @description The vault that delegated the right. */
            holder?: components["schemas"]["Address"];
            rules: components["schemas"]["RuleAnswer"];
            /** @description Reads from the chains. */
            reads: components["schemas"]["ChainRead"][];
            /** @description Number of reads left out. */
            reads_omitted?: number;
            /** @description Events that may end the right. Empty if there are none. */
            ends: components["schemas"]["Ending"][];
            /** @description How long a right that ended without an event can go unnoticed, for example 30s. Missing if no chain is read. */
            recheck?: components["schemas"]["Duration"];
        };
        /** @description The answer of one rule for a wallet. */
        RuleAnswer: {
            rule: string;
            allowed: boolean;
            reason: string;
            /** @description What the wallet needs to satisfy the rule. */
            satisfy?: string;
            /** @description The tokens that give the right. */
            tokens?: components["schemas"]["TokenRef"][];
            /** @description The vault that delegated the right. */
            holder?: components["schemas"]["Address"];
            /** @description How soon the end of the right is noticed, in words. Missing if no chain is read. */
            ends?: string;
            /** @description Of the rules inside any and all. */
            rules?: components["schemas"]["RuleAnswer"][];
        };
        /** @description A call of a contract. */
        ChainRead: {
            chain_id: number;
            block_number: number;
            block_hash: components["schemas"]["Hash"];
            contract: components["schemas"]["Address"];
            /** @description For example ownerOf(7). */
            call: string;
            /** @description The answer in words. */
            answer: string;
            /** @description The answer in hex, possibly cut off. */
            data: string;
            /** @description Read at the older block where the gate's confirmations require the right as well. */
            confirms: boolean;
        };
        /** @description An event of a contract that may end a right. */
        Ending: {
            chain_id: number;
            contract: components["schemas"]["Address"];
            /** @description Its name in the ABI. */
            event: string;
            /** @description Which of these events, in words. */
            when: string;
            /** @description The rule whose right it ends. */
            rule: string;
        };
        /**
         * @description The rule for who may watch a video: public alone, or exactly one of any, all, erc721, erc1155, erc20, erc4907_user, erc5643 and allow, with settings. Unknown keys are refused.
         * @example {
         *       "erc721": {
         *         "chain": 31337,
         *         "contract": "0x5FbDB2315678afecb367f032d93F642f64180aa3",
         *         "token_ids": [
         *           "1"
         *         ]
         *       },
         *       "max_staleness": "30s"
         *     }
         */
        Gate: {
            /** @description Everybody may watch. */
            public?: boolean;
            /** @description One of the rules is enough. */
            any?: components["schemas"]["GateRule"][];
            /** @description All rules must be satisfied. */
            all?: components["schemas"]["GateRule"][];
            erc721?: components["schemas"]["Erc721Rule"];
            erc1155?: components["schemas"]["Erc1155Rule"];
            erc20?: components["schemas"]["Erc20Rule"];
            /** @description The wallet is the current user of a token that somebody has lent it (ERC-4907). */
            erc4907_user?: components["schemas"]["TimedRule"];
            /** @description The wallet holds a token whose subscription has not expired (ERC-5643). */
            erc5643?: components["schemas"]["TimedRule"];
            /** @description These wallets may watch. */
            allow?: components["schemas"]["Address"][];
            /** @description How many blocks old a new right must be, by chain id. A loss counts at once. */
            confirmations?: {
                [key: string]: number;
            };
            /** @description Sessions are suspended if the view of the chain is older. 30s if missing. */
            max_staleness?: components["schemas"]["Duration"];
            /** @description How soon the loss of a right must be noticed if no event reports it. The same as max_staleness if missing. */
            recheck?: components["schemas"]["Duration"];
            /** @description How many sessions a token can have at a time; 0 for no limit. If it is missing, a new gate on a managed pass gets 3, and others have no limit. */
            seats_per_token?: number;
            /** @description Whether delegates of a holder may watch (delegate.xyz): true, or {"rights": "0x…"} for those with limited rights as well. */
            delegates?: components["schemas"]["Delegates"];
            /** @description Whether tokens in a token-bound account (ERC-6551) count for its holder: true, or a list of accounts that count even before they are deployed. */
            token_bound?: components["schemas"]["TokenBound"];
            /** @description Only in the answer to a request that has set the gate. */
            readonly warnings?: components["schemas"]["Warning"][];
        };
        /** @description A rule in a gate: exactly one of the fields. */
        GateRule: {
            /** @description One of the rules is enough. */
            any?: components["schemas"]["GateRule"][];
            /** @description All rules must be satisfied. */
            all?: components["schemas"]["GateRule"][];
            erc721?: components["schemas"]["Erc721Rule"];
            erc1155?: components["schemas"]["Erc1155Rule"];
            erc20?: components["schemas"]["Erc20Rule"];
            /** @description The wallet is the current user of a token that somebody has lent it (ERC-4907). */
            erc4907_user?: components["schemas"]["TimedRule"];
            /** @description The wallet holds a token whose subscription has not expired (ERC-5643). */
            erc5643?: components["schemas"]["TimedRule"];
            /** @description These wallets may watch. */
            allow?: components["schemas"]["Address"][];
        };
        /** @description The wallet holds tokens of a collection. */
        Erc721Rule: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description In decimal. Any token counts if missing. */
            token_ids?: string[];
            /** @description How many tokens. 1 if missing. */
            min?: number;
            /** @description Whether tokens count after their expiry (ERC-5643), so that former members keep access. */
            admit_expired?: boolean;
        };
        /** @description The wallet holds units of a token. */
        Erc1155Rule: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description In decimal. */
            token_id: string;
            /** @description How many units. 1 if missing. */
            min?: number;
        };
        /** @description The wallet holds an amount of a coin. */
        Erc20Rule: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description In the smallest unit, in decimal. */
            min: string;
        };
        /** @description The wallet has a token of a collection until a time that the contract sets. */
        TimedRule: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description In decimal. If missing, any token that the wallet ever received counts. */
            token_ids?: string[];
        };
        /** @description A verdict for each wallet, in the same order, and the blocks at which all were read. */
        DecideGateResponse: {
            blocks: components["schemas"]["Block"][];
            /** @description Number of wallets that may watch. */
            allowed: number;
            verdicts: {
                wallet: components["schemas"]["Address"];
                allowed: boolean;
                /** @description The wallet has the right, but for fewer blocks than the gate's confirmations. */
                pending: boolean;
                rule: string;
                reason: string;
                /**
                 * Format: date-time
                 * @description When the right expires, in chain time.
                 */
                until?: string;
            }[];
        };
        /** @description An estimate for each wallet, in the same order, and the blocks at which they hold. */
        EstimateGateResponse: {
            guesses: {
                wallet: components["schemas"]["Address"];
                /** @enum {string} */
                guess: "likely" | "unlikely" | "unsure";
            }[];
            blocks: components["schemas"]["IndexedBlock"][];
        };
        /** @description How many videos more people could watch. */
        CompareGateResponse: {
            opened: number;
            /** @description How many of those are published or scheduled. */
            published: number;
            /** @description The gate is public. */
            everybody: boolean;
        };
        /** @description What a change would take away. */
        CountLossResponse: {
            /** @description Those who have paid for one of the videos, and have no pass that would still open it. */
            customers: number;
            /** @description False if not all holders could be read. Then 0 customers does not mean that nobody loses a video. */
            exact: boolean;
            emptied_passes: components["schemas"]["EmptiedPass"][];
            /** @description For delete: the copies and clips that would fail, because they have yet to read one of the videos. */
            unfinished_copies: number;
        };
        /** @description A pass that would stop selling for lack of videos, or whose renewals would pause. */
        EmptiedPass: {
            contract: components["schemas"]["Address"];
            name: string;
            prices: components["schemas"]["OpenPrice"][];
            /** @description Its paid sales on the chain that would pause. */
            chain_sales: number;
            /** @description The members who would not be charged until it has a video again. */
            renewing: number;
            /** @description It would keep videos, but one of its courses would have no paid one. */
            bundle?: boolean;
        };
        /** @description The price of an open sale by card. */
        OpenPrice: {
            price: string;
            /** @enum {string} */
            every?: "month" | "year";
        };
        /** @description The number of wallets, and the blocks at which it holds. */
        CountGateResponse: {
            wallets: number;
            /** @description The gate is public, so there is nobody to count. */
            everybody?: boolean;
            /** @description The same as DecideGate over all holders at these blocks. */
            exact: boolean;
            /** @description Why it is not exact. */
            reason?: string;
            blocks: components["schemas"]["IndexedBlock"][];
            /** @description The history of a contract is still being read. Repeat the request. */
            counting: boolean;
            /** @description How much of it has been read, from 0 to 1. */
            progress: number;
            /** @description How long the rest takes. */
            eta_seconds?: number;
            rules: {
                /** @description JSON pointer into the gate. */
                pointer: string;
                wallets: number;
            }[];
            /** @description Whom the gate lets in, in words. */
            sentence: string;
        };
        /** @description A gate in words, with the names of the contracts. */
        DescribeGateResponse: {
            sentence: string;
            parts: {
                /** @description JSON pointer into the gate. */
                pointer: string;
                /** @description Such as erc721 or allow. */
                rule: string;
                /** @description Completes “a wallet may watch if it …”. */
                words: string;
                chain?: number;
                contract?: components["schemas"]["Address"];
                /** @description Of the contract, if it could be read. */
                name?: string;
            }[];
        };
        /** @description Something that gives access or directs money. */
        Grant: {
            /** @enum {string} */
            kind: Since<"0.7", "alert_address"> | "claim_link" | "invitation" | "key" | "login_link" | "member" | "node" | "node_invitation" | Since<"0.6", "offer_link"> | "preview" | "recovered_passkey" | "recovery_link" | Since<"0.6", "royalty"> | Since<"0.6", "sale"> | "stream_key" | Since<"0.6", "stripe_account"> | "studio_session" | "upload_link" | "viewer_link" | "viewer_session" | "webhook";
            id: string;
            /** @description A name or title, a webhook's URL, a node's roles, or a viewer's external_id. */
            name?: string;
            /** @description Who made it, in the form of actor in the audit log. Missing if an earlier release did not record that. */
            created_by?: string;
            /** Format: date-time */
            created_at?: string;
            /**
             * Format: date-time
             * @description Missing for never.
             */
            expires_at?: string;
            video?: string;
            site?: string;
            /** @description Never set: see suspended. */
            restricted?: boolean;
            /** @description The name of the member or key in created_by. Only in lists, for callers with people:read. */
            creator_name?: string;
            /**
             * @description Set if that member or key has lost access, and then always ended. Only in lists, for callers with people:read.
             * @enum {string}
             */
            creator_status?: "ended" | "restricted";
            /** @description Where the money goes: the wallet of a sale or a royalty, the URL of an offer_link, or a Stripe account. Missing for a free sale, and for one that was made elsewhere and was not read when it was offered. */
            payee?: string;
            /** @description As in StripeAccount. */
            paused?: boolean;
            /** @description True for a key, webhook or alert_address that does not work until an owner adopts it. */
            suspended?: boolean;
        };
        /** @description A page of grants, sorted by kind and id. */
        ListGrantsResponse: {
            grants: components["schemas"]["Grant"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description An adopted grant. */
        AdoptGrantResponse: {
            /** @description A key has a new one. */
            id: string;
            /** @description It is shown only now. An address has none. */
            secret?: string;
        };
        /** @description What was ended. */
        RevokeGrantsResponse: {
            /** @description The first 200. */
            ended: components["schemas"]["Grant"][];
            ended_count: number;
            /** @description How many of them are claim links. POST /v1/claim_links:reissue gives their orders new ones. */
            ended_claim_links: number;
        };
        /**
         * @description A scope that ends in :write includes :read
         * @enum {string}
         */
        Scope: "videos:read" | "videos:write" | Since<"0.7", "orders:write"> | "sessions:read" | "people:read" | "people:write" | "nodes:read" | "nodes:write" | "audit:read" | "viewers:read" | "viewers:write";
        /** @description A key for programs that use the API. */
        Key: {
            id: string;
            name: string;
            /** @description Only in the answer that makes the key: sg_live_… or sg_test_…. */
            secret?: string;
            scopes: components["schemas"]["Scope"][];
            /** @description It only sees videos that were made with test keys. */
            test: boolean;
            /** Format: date-time */
            created_at: string;
            /** @description Who created it, in the form of actor in the audit log. */
            created_by: string;
            /**
             * Format: date-time
             * @description Null for never.
             */
            expires_at: string | null;
            /**
             * Format: date-time
             * @description Accurate to 5 minutes. Null if never.
             */
            last_used_at: string | null;
            /** @description The site whose viewers the key acts for. */
            site?: string;
            /** @description Never set: see suspended. */
            restricted?: boolean;
            /** @description True if it does not work, because whoever made it was removed or revoked, or has none of its scopes left. An owner can adopt it. */
            suspended?: boolean;
        };
        /** @description A page of keys. */
        ListKeysResponse: {
            keys: components["schemas"]["Key"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A node of the cluster. */
        Node: {
            name: string;
            region: string;
            roles: components["schemas"]["NodeRole"][];
            /** @description When it started, in milliseconds since 1970. */
            incarnation: number;
            /** @description Where other nodes reach its actors. */
            actor_addr: string;
            /** @description Where other nodes get blobs. */
            peer_url: string;
            /** @description Where viewers or creators reach it. */
            public_url: string;
            /** @description The chains that it watches. */
            chains: number[];
            /** @description The release. Empty if unknown. */
            version: string;
            /** @description It accepts no new viewers and sends its viewers to other edges. */
            draining: boolean;
            /** @description Load in percent of its capacity. At 100 it accepts no new viewers. */
            busy: number;
            /** @description The node's own report. Null if it did not answer. */
            status: components["schemas"]["NodeStatus"] | null;
            /** @description Why the node did not answer. */
            error?: string;
            /** @description Only for edges: what the cluster thinks of the edge. */
            steering?: components["schemas"]["EdgeSteering"];
            /**
             * Format: date-time
             * @description When the node left the cluster. It is listed until it returns or is removed.
             */
            away_since?: string;
            /** @description Where the node is: node.location of its configuration, else the place of its region. Missing if neither is known. */
            place?: components["schemas"]["Place"];
            /**
             * @description How far the node's release has proved itself. Missing for a release without trials.
             * @enum {string}
             */
            trial?: "waiting" | "passed" | "proven" | "failed";
            /** @description What the cluster holds for the node. Missing if there is nothing. */
            orders?: components["schemas"]["NodeOrders"];
            /** @description Only while the node is draining. */
            drain?: components["schemas"]["DrainProgress"];
            /** @description How far the node's clock is ahead of this origin's. Missing below a second, and if unknown. */
            clock_offset_ns?: number;
            /** @description How many of the viewers of GET /v1/activity are at this edge. Unlike its sessions, they include no previews and no idle viewers. Missing if there are none. */
            watching?: number;
            /** @description It is a shared origin that does not lead, so its roles lack `origin`. Missing for other nodes. */
            standby?: boolean;
        };
        /** @description The orders that the cluster holds for a node, also while the node is away. */
        NodeOrders: {
            /** @description An operator has drained the node. */
            drain: boolean;
            /** @description A weight that the node has not received yet, in percent. */
            weight?: number;
        };
        /** @description Whether the viewers of a draining node have left. */
        DrainProgress: {
            /** @description Players that made a request to the node in the last ten seconds. */
            players: number;
            /** @description Waiting longer would help no viewer: they have left, or no other edge can take them. */
            done: boolean;
            /** @description Why it is done, or what it waits for. */
            reason: string;
        };
        /** @description A place on the globe. */
        Place: {
            /** @description Degrees north. */
            latitude: number;
            /** @description Degrees east. */
            longitude: number;
        };
        /** @description What a node reports about itself. */
        NodeStatus: {
            version: string;
            uptime_ns: number;
            ready: boolean;
            /** @description Why it is not ready. */
            reasons?: {
                /** @description A stable code, such as cluster, draining, chain-stale or disk-full. */
                part: string;
                /** @description In words, with what to do. */
                reason: string;
            }[];
            /** @description Why it may soon not be ready. */
            warnings?: {
                /** @description A stable code, such as cluster, draining, chain-stale or disk-full. */
                part: string;
                /** @description In words, with what to do. */
                reason: string;
            }[];
            draining: boolean;
            /** @description Increases when nodes join or leave, as this node sees it. */
            view_epoch: number;
            view_age_ns: number;
            view_nodes: number;
            chains: {
                chain: number;
                head: components["schemas"]["Block"];
                /** @description Time since the head was last confirmed, negative if never. */
                age_ns: number;
                gas?: components["schemas"]["Gas"];
                /** @description Latest final block. Missing if unknown. */
                finalized?: number;
                /** @description Measured block time. */
                block_time_ns?: number;
                /** @description Number of providers that must agree. */
                quorum?: number;
                providers?: components["schemas"]["Provider"][];
                /** @description True while nobody needs the chain and its head is read on schedule. A high age is then no fault. */
                resting?: boolean;
            }[];
            /** @description Requests from viewers in progress. */
            requests: number;
            sessions: number;
            /** @description Load average of the machine. */
            load1: number;
            rss_bytes: number;
            /** @description On the disk of its data folder. */
            disk_free_bytes: number;
            goroutines: number;
        };
        /** @description What the cluster thinks of an edge. */
        EdgeSteering: {
            /** @enum {string} */
            state: "up" | "recovering" | "full" | "weight-0" | "draining" | "down";
            /** @description Why it is not up, or what is wrong although it is up. */
            reason?: string;
            /** @description Share of the nearby viewers that it would get, in percent. */
            weight: number;
            reports?: {
                node: string;
                down: boolean;
                reason: string;
                /** Format: date-time */
                since: string;
            }[];
        };
        /** @description How far the removal of a node is. */
        Removal: {
            node: string;
            /** Format: date-time */
            removed_at: string;
            /** @description Nodes that have applied the change. */
            confirmed: string[];
            /** @description Nodes that have not confirmed the change yet. They are told until they do. */
            pending: components["schemas"]["PendingNode"][];
            /** @description No node uses a gossip key that the removed node knows. */
            gossip_key_replaced: boolean;
            /** @description Why the key is not replaced yet. */
            gossip_key_reason?: string;
            cluster_secret: components["schemas"]["SecretReplacement"];
            /** @description Only for an origin. */
            ca?: components["schemas"]["SecretReplacement"];
            /** @description The node also knew the master key and the API's token, which only the operator can replace. */
            was_origin: boolean;
            /** @description The node only transcoded. It knew no gossip key and no secret, so nothing was replaced, and both count as safe. */
            was_worker?: boolean;
            /** @description Only for a DNS server: its NS and glue records, which the operator must delete in the parent zone. */
            stale_records?: string[];
        };
        /** @description A page of nodes. */
        ListNodesResponse: {
            nodes: components["schemas"]["Node"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description False if this origin lacks the key of the cluster's CA, as in the demo, and so cannot invite nodes. */
            can_invite?: boolean;
            /** @description One for each region with running nodes, on every page. */
            region_losses?: components["schemas"]["RegionLoss"][];
        };
        /** @description What the loss of all nodes of a region would stop. */
        RegionLoss: {
            region: string;
            /** @description Any of `playback` (no edge is left), `dns` (no DNS server), `gated-playback` (a chain has no watcher), and `all-origins` or `some-origins` (their uploads, sales and shows, and their videos after `edge.origin_grace`). */
            stops: string[];
            /** @description A region whose standby origin takes over once its replica of the database is promoted. Missing if none is fit to. */
            standby_region?: string;
        };
        /** @description A contract with passes. */
        PassCollection: {
            contract: components["schemas"]["Address"];
            chain: number;
            name: string;
            symbol: string;
            /** @description Missing if only the limit of 100,000 passes applies. */
            supply?: number;
            /** @enum {string} */
            state: "waiting" | "sent" | "done" | "failed";
            /** @description Why it waits or failed. */
            detail?: string;
            /** @description Hash of the transaction that makes it. */
            transaction?: string;
            /** Format: date-time */
            created_at: string;
            /** @description Who created it, in the form of actor in the audit log. */
            created_by: string;
            /** @description How many passes were given. */
            given: {
                waiting: number;
                done: number;
                failed: number;
            };
            /** @description How long its passes are valid. Missing if they do not expire. */
            lasts_seconds?: number;
            /** @description Passes that are neither held nor promised to a gift, a claim link or a sale. */
            left?: number;
            has_picture?: boolean;
            /**
             * @description Missing if buyers cannot recover their passes by themselves.
             * @enum {string}
             */
            recovery?: "mail";
            /** @description Missing for a collection from before release 0.5. */
            profile?: components["schemas"]["PassProfile"];
            /** @description What to do about a collection that has reached 80 % of the limit on passes, or on records. */
            warning?: string;
            /**
             * @description Missing if new passes cannot go to email accounts.
             * @enum {string}
             */
            email_login?: "on";
        };
        /** @description What wallets and marketplaces read about a collection. */
        PassProfile: {
            description?: string;
            /** @description Gets the royalty, and may edit the collection's page at marketplaces. */
            owner?: components["schemas"]["Address"];
            /** @description Hundredths of a percent of a resale's price. */
            royalty_bps?: number;
            /**
             * @description Whether it is on the chain yet.
             * @enum {string}
             */
            state: "waiting" | "done" | "failed";
            /** @description Why it waits or failed. */
            detail?: string;
        };
        /** @description A token in which passes can be priced. */
        Currency: {
            token: components["schemas"]["Address"];
            symbol: string;
            decimals: number;
        };
        /** @description A page of collections. */
        ListPassesResponse: {
            passes: components["schemas"]["PassCollection"][];
            /** @description Those on which the operator pays for passes. */
            chains: number[];
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description Whether `email_login` can be turned on. It needs email, and no rollout that can still be undone. */
            offers_email_login?: boolean;
        };
        /** @description How many passes are on their way. */
        GivePassesResponse: {
            giving: number;
            /** @description Wallets that were given one already. */
            had_one: number;
            /** @description Entries that repeat an earlier one or are the zero address. */
            left_out: number;
        };
        /** @description A page of passes. */
        ListGivenPassesResponse: {
            collection: components["schemas"]["PassCollection"];
            wallets: {
                wallet: components["schemas"]["Address"];
                token_id: number;
                /** @enum {string} */
                state: "waiting" | "sent" | "done" | "failed";
                /** @description Why it waits or failed. */
                detail?: string;
                /** @description Hash of the transaction that gives it. */
                transaction?: string;
            }[];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A video whose gate names a pass. */
        PassVideo: {
            id: components["schemas"]["VideoID"];
            title: string;
            /** @description False if an expired pass opens it too. */
            checks_expiry: boolean;
            /** @description Missing unless it is published or announced. */
            watch_url?: string;
            /** @description True if a pass with an expiry opens it, but a permanent one does not. */
            needs_expiry?: boolean;
        };
        /** @description A pass and its videos. */
        PassDetails: {
            chain: number;
            contract: components["schemas"]["Address"];
            has_picture: boolean;
            video_count: number;
            /** @description The newest 200. */
            videos: components["schemas"]["PassVideo"][];
            /** @description Missing if the contract was not made here. */
            collection?: components["schemas"]["PassCollection"];
            /** @description The origin can send its claim links by email. */
            sends_mail?: boolean;
            /** @description The tokens in which it can be sold. */
            currencies: components["schemas"]["Currency"][];
        };
        /** @description A pass and who has it. */
        PassHolder: {
            token_id: string;
            wallet: components["schemas"]["Address"];
            name?: string;
            /**
             * @description Missing if the origin does not know who minted it.
             * @enum {string}
             */
            source?: "gift" | "link" | "sale" | Since<"0.6", "card">;
            order_id?: string;
            /** @enum {string} */
            state: "arriving" | "failed" | "held" | "expired" | "renewing" | "taking_back" | "gone";
            /** @description Why its last transaction waits or failed. */
            detail?: string;
            /**
             * Format: date-time
             * @description Only read for collections that were made here.
             */
            expires_at?: string;
            /** @description The wallet is the account of a passkey. */
            passkey?: boolean;
            /** @description The wallet is an email account, whose passkey the origin holds. */
            in_account?: boolean;
        };
        /** @description A page of passes. */
        ListPassHoldersResponse: {
            holders: components["schemas"]["PassHolder"][];
            /** @description On all pages. */
            total: number;
            /** @description False while no watcher has indexed the contract, or above about 100,000 tokens. Sold passes may then be missing. */
            complete: boolean;
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description The renewal is on its way. */
        RenewPassResponse: {
            /** Format: date-time */
            expires_at: string;
            /** @description Set if the holder is a paying member, who gains nothing from it. */
            warning?: string;
        };
        /** @description The pass is being taken back. */
        TakeBackPassResponse: Record<string, unknown>;
        /** @description The names of those wallets that have one. */
        GetWalletNamesResponse: {
            /** @description By address, in lower case. */
            names: {
                [key: string]: string;
            };
        };
        /** @description A sale, as its creator follows it. */
        PassSale: CoinPrice & {
            contract: components["schemas"]["Address"];
            /** @description The only account that can collect the money. */
            creator: components["schemas"]["Address"];
            /** @description Missing if the sale takes a token. */
            price_wei?: string;
            number: number;
            per_wallet: number;
            /** Format: date-time */
            ends_at?: string;
            lasts_seconds?: number;
            first_id?: number;
            /** @enum {string} */
            state: "awaiting_wallet" | "preparing" | "open" | "sold_out" | "ending" | "over" | "failed";
            /** @description Why it waits or failed. */
            detail?: string;
            sold: number;
            /** @description What the creator can collect. */
            balance_wei?: string;
            /** @description How many videos offer it. */
            offers: number;
            /** @description In the answer to a request with by_wallet: what the wallet must send within a day. */
            deploy?: components["schemas"]["Transaction"];
            /** @description For the creator's wallet, once the sale is on the chain. */
            transactions?: {
                end: components["schemas"]["Transaction"];
                /** @description Sends the money to the creator. */
                collect: components["schemas"]["Transaction"];
            };
            /** @description Instead of price_wei. */
            price?: components["schemas"]["TokenPrice"];
            /** @description Instead of balance_wei, in the token's smallest unit. */
            balance?: string;
            /** @description It is open, but no page offers it while its pass lacks videos. After ten minutes its contract stops selling too. */
            paused?: boolean;
        };
        /** @description Up to 64 sales. */
        ListPassSalesResponse: {
            /** @description Those that are free, or take the chain's coin. */
            sales: components["schemas"]["PassSale"][];
            /** @description Those that take a token. */
            token_sales: components["schemas"]["PassSale"][];
        };
        /** @description How many videos got the offer. */
        OfferPassSaleResponse: {
            added: number;
            /** @description Videos that were skipped, because the pass offers four sales that are open or have money to collect. */
            full: number;
            warnings?: components["schemas"]["Warning"][];
        };
        /** @description The sale is being ended. */
        EndPassSaleResponse: Record<string, unknown>;
        /** @description A member's passkey. */
        Passkey: {
            id: string;
            name: string;
            /** @description In base64url. */
            credential_id: string;
            /** @description The host name of the studio that it opens. */
            domain: string;
            /** @description It could not be synced to other devices when it was created. */
            device_bound: boolean;
            /** @description The caller signed in with it. */
            current: boolean;
            /** Format: date-time */
            created_at: string;
            /**
             * Format: date-time
             * @description Accurate to 5 minutes. Null if never.
             */
            last_used_at: string | null;
        };
        /** @description A page of passkeys, the oldest first. */
        ListPasskeysResponse: {
            passkeys: components["schemas"]["Passkey"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description The caller signed in within 15 minutes, which AddPasskey requires. */
            signed_in_recently: boolean;
        };
        /** @description A link that lets a member create a passkey. It works once, within a day, and replaces their earlier ones. */
        RecoveryLink: {
            id: string;
            /** @description Of the member. */
            name: string;
            url: string;
            /** Format: date-time */
            expires_at: string;
        };
        /** @description How the operator's payments are doing. */
        Payments: {
            /** @description Empty if nobody pays for passes. */
            chains: components["schemas"]["ChainPayments"][];
        };
        /** @description The payments on one chain. Amounts are decimal numbers of wei. */
        ChainPayments: {
            chain: number;
            /** @description That pays, and that is topped up. */
            account: components["schemas"]["Address"];
            /** @description This and the next three are missing until the chain has been read. It is read about once a minute. */
            balance_wei?: string;
            /** @description What is kept for taking 100 passes back. Other payments stop above it. */
            reserve_wei?: string;
            /** @description About what one pass costs at the present fees. */
            pass_cost_wei?: string;
            /** Format: date-time */
            read_at?: string;
            daily_limit_wei: string;
            /** @description Today (UTC), with what is reserved for pending transactions. Taking passes back can exceed the limit. */
            spent_wei: string;
            /** @description The part of the limit that claims may use. */
            claims_share_wei: string;
            /** @description What they may still use today. */
            claims_left_wei: string;
            /** @description Claim links that nobody has used. */
            open_links: number;
            /** @description Unfinished steps. */
            waiting: number;
            /** @description Those of them that take a pass back. */
            burns: number;
            /** @description The step that has waited longest. */
            oldest?: components["schemas"]["WaitingStep"];
            /** @description The same among claims, moves and renewals. */
            oldest_buyer?: components["schemas"]["WaitingStep"];
            /** @description The same among those that take a pass back. */
            oldest_burn?: components["schemas"]["WaitingStep"];
            warnings: components["schemas"]["PaymentWarning"][];
        };
        /** @description A step whose transaction is not mined yet. */
        WaitingStep: {
            /** Format: date-time */
            since: string;
            /** @enum {string} */
            step: "deploy" | "sell" | "gift" | "claim" | "renew" | "move" | "take_back";
            /** @description Of its collection. */
            contract: components["schemas"]["Address"];
            /** @description Why it waits. Missing if nothing has gone wrong. */
            detail?: string;
        };
        /** @description Trouble with payments, present or near. */
        PaymentWarning: {
            /** @enum {string} */
            code: "account-empty" | "account-low" | "balance-unknown" | "budget-used-up" | "budget-low" | "burn-waits" | "buyer-waits" | "step-waits" | "too-many-links";
            /** @description Viewers are affected now. */
            urgent: boolean;
            /** @description What is wrong, and what it means for buyers. */
            detail: string;
            /** @description What the operator should do. */
            remedy: string;
        };
        /** @enum {string} */
        MemberRole: "owner" | "editor" | "analyst" | "operator";
        /** @description Who makes a request. */
        Caller: {
            /** @enum {string} */
            kind: "admin" | "member" | "key" | "link";
            /** @description Missing for the admin token. */
            id?: string;
            name?: string;
            /** @description Of a member who has one. */
            wallet?: components["schemas"]["Address"];
            /** @description Of a member. */
            role?: components["schemas"]["MemberRole"];
            scopes: string[];
            /** @description True for a test key. */
            test: boolean;
            /** @description The site whose viewers a key acts for. */
            site?: string;
            /** @description True for a member who signed in through the single sign-on provider. */
            sso?: boolean;
        };
        /** @description Somebody who signs in with a wallet, a passkey or single sign-on. */
        Member: {
            id: string;
            name: string;
            /** @description The zero address if they have none. */
            wallet: components["schemas"]["Address"];
            role: components["schemas"]["MemberRole"];
            /** Format: date-time */
            created_at: string;
            /** @description Who invited them, in the form of actor in the audit log. */
            created_by: string;
            /**
             * Format: date-time
             * @description Accurate to 5 minutes. Null if never.
             */
            last_seen_at: string | null;
            /** @description How many they have. */
            passkeys?: number;
            /**
             * @description Missing unless they have linked an account for single sign-on, which is then their only way in. With other_provider, it is not at this origin's provider, and they need a recovery link.
             * @enum {string}
             */
            sso?: "linked" | "other_provider";
            /** @description That account's email address or user name when it was linked, or else its subject. It identifies nobody. */
            sso_account?: string;
        };
        /** @description An invitation to become a member. */
        Invitation: {
            id: string;
            name: string;
            role: components["schemas"]["MemberRole"];
            /** @description Only in the answer that makes the invitation. It works once. */
            url?: string;
            /** Format: date-time */
            created_at: string;
            /** @description Who created it, in the form of actor in the audit log. */
            created_by: string;
            /** Format: date-time */
            expires_at: string;
        };
        /** @description A page of members. */
        ListMembersResponse: {
            members: components["schemas"]["Member"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description What can change about a member. */
        MemberChanges: {
            name?: string;
            role?: components["schemas"]["MemberRole"];
        };
        /** @description A page of invitations. */
        ListInvitationsResponse: {
            invitations: components["schemas"]["Invitation"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A link that signs in. It works once. */
        LoginLink: {
            url: string;
            /** Format: date-time */
            expires_at: string;
            id: string;
        };
        /** @description The signed record of a decision. `streamgate session verify` checks one offline. */
        Receipt: {
            /** @enum {string} */
            decision: "grant" | "denial" | "revocation" | "restoration" | "preview";
            rule: string;
            wallet: components["schemas"]["Address"];
            video: string;
            /** @description 0 if no chain was read. */
            chain_id: number;
            block_number: number;
            block_hash: components["schemas"]["Hash"];
            log_index?: number;
            /** Format: date-time */
            decided_at: string;
            /** @description The node that decided and signed. */
            node: string;
            /** @description The node's certificate, as base64 of its DER. */
            certificate?: string;
            /** @description Missing in the first format. */
            format?: number;
            /** @description Hash of the gate, if a watcher signed. */
            gate_digest?: string;
            /** Format: date-time */
            good_until?: string;
            /** @description Hash of the sign-in message that a contract account has confirmed. */
            login?: string;
            /** @description Only for previews. */
            preview?: components["schemas"]["PreviewGrant"];
            /** @description Over the canonical JSON of all other fields. */
            signature?: string;
        };
        /** @description For whom a preview was made. */
        PreviewGrant: {
            video: string;
            member: string;
            /** @enum {string} */
            as: "holder" | "stranger" | "sold";
            /** @description Hash of what the browser says about itself. */
            browser?: string;
        };
        /** @description The upgrade of all nodes to one release. */
        Rollout: {
            id: string;
            /** @description The release that is rolled out. */
            version: string;
            /** @enum {string} */
            strategy: "canary" | "blue-green";
            /**
             * @description A paused rollout continues on its own. One that is done awaits a commit or an undo. Only undone and committed are final.
             * @enum {string}
             */
            state: "running" | "paused" | "done" | "undoing" | "undone" | "committing" | "committed";
            /** @description Why it is paused or was undone, or what delays its commit. */
            reason?: string;
            /** @description The node on which the release failed. Missing if an operator undid the rollout. */
            failed_node?: string;
            /** @description How long each step of edges is watched. The canary is watched twice as long. */
            soak: components["schemas"]["Duration"];
            /** @description The origin that runs it. */
            origin: string;
            /** Format: date-time */
            started_at: string;
            /**
             * Format: date-time
             * @description When it entered this state.
             */
            since: string;
            /** @description In the order of their steps. */
            nodes: {
                name: string;
                region: string;
                roles: components["schemas"]["NodeRole"][];
                /** @description Nodes with the same step are switched together. Steps count from 1. */
                step: number;
                /**
                 * @description A retired edge has handed its viewers to a spare, and runs the previous release until the commit.
                 * @enum {string}
                 */
                state: "pending" | "switching" | "trial" | "soaking" | "done" | "retired" | "undoing" | "undone" | "committed";
                /** @description The release that it ran before. */
                previous_version: string;
                /**
                 * Format: date-time
                 * @description When it entered this state.
                 */
                since: string;
                /** @description What it is waiting for, or why the release failed on it. */
                reason?: string;
                /** @description What its trial had no way to check, and why. */
                unchecked?: string;
            }[];
        };
        /** @description The releases on a node's disk. */
        NodeReleases: {
            node: string;
            roles: components["schemas"]["NodeRole"][];
            /** @description The node has node.staged_upgrades. */
            staged_upgrades: boolean;
            /** @description The release that it runs. Empty if unknown. */
            running: string;
            /** @description The release that it falls back to. Empty if unknown. */
            committed: string;
            /** @description Newest first. */
            staged: {
                version: string;
                /**
                 * Format: date-time
                 * @description Missing for the release that the last commit replaced.
                 */
                staged_at?: string;
                /** @description Why the node refuses to run it. */
                problem?: string;
            }[];
            /** @description Why the node did not answer. */
            error?: string;
        };
        /** @description A page of nodes with their releases. */
        ListReleasesResponse: {
            releases: components["schemas"]["NodeReleases"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A page of rollouts. */
        ListRolloutsResponse: {
            rollouts: components["schemas"]["Rollout"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description Where refused viewers get a pass. */
        Offer: {
            /**
             * Format: uri
             * @description A page over https.
             */
            url?: string;
            /** @description What viewers find there. */
            words?: string;
            /** @description Contracts that sell passes on the watch page itself. */
            sales?: components["schemas"]["SaleRef"][];
            /** @description What viewers are not offered, and why. */
            readonly warnings?: components["schemas"]["Warning"][];
            /** @description What a video's offer has from its series or its passes: url (with the words), sales or both. */
            readonly inherited?: string[];
            /** @description In the answer to GetOffer: every way to buy the video, as its viewers are shown them. */
            readonly plans?: components["schemas"]["OfferPlan"][];
        };
        /** @description One way to get a pass. */
        OfferPlan: {
            /** @description One of card, coin, token and link. Later releases may add others. */
            kind: string;
            chain?: number;
            /** @description The collection. Missing for the link of a video or a series. */
            pass?: components["schemas"]["Address"];
            pass_name?: string;
            /** @description The id of a price by card, or the contract of a sale on the chain. */
            sale?: string;
            /** @description With its currency, such as 9.50 EUR or 0.02 ETH. */
            price?: string;
            /** @description For a membership: month or year. */
            every?: string;
            /** @description How long a pass that is paid once is valid. Missing if it does not expire. */
            lasts_seconds?: number;
            /** @description Where it is bought, unless that is on the video's page. */
            url?: string;
            /** @description The creator's label. */
            words?: string;
            /** @description How many videos it opens by itself, if that is known. */
            video_count?: number;
            /** @description Whether it is known to open this video by itself. */
            sufficient: boolean;
            /** @description Whether it is known to open every episode of the video's series. */
            opens_series?: boolean;
            /** @description How many of its videos are besides this video and its series. */
            more_videos?: number;
            /** @description The free days with which a membership begins, for a customer who has had no trial. */
            trial_days?: number;
            /** @description Stripe works out the tax. The price includes that, unless tax_on_top is set too. */
            tax?: boolean;
            tax_on_top?: boolean;
        };
        /** @description A contract that sells passes. */
        SaleRef: {
            chain: number;
            contract: components["schemas"]["Address"];
        };
        /** @description A sale of passes, with the transactions that end it and collect its money. */
        Sale: CoinPrice & {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description The contract whose passes are sold. */
            pass: components["schemas"]["Address"];
            pass_name?: string;
            /** @description Ends the sale and gets the money. */
            creator: components["schemas"]["Address"];
            /** @description Price of a pass, in decimal. 0 for free ones. Missing if the sale takes a token. */
            price_wei?: string;
            supply: number;
            sold: number;
            per_wallet: number;
            /** @description Passes that the wallet got in this sale. */
            taken: number;
            /** Format: date-time */
            ends_at?: string;
            /** @description How long a pass is valid. Missing if it does not expire. */
            lasts_seconds?: number;
            /** @description The creator has ended the sale. */
            ended: boolean;
            /** @description Whether the sale has the pass contract's minter role. */
            can_mint: boolean;
            /** @description Whether the wallet can get a pass now. */
            open: boolean;
            /** @description What the creator can collect, in decimal. */
            balance_wei?: string;
            /** @description What the wallet has on this chain, in decimal. */
            coins_wei?: string;
            /** @description What the creator can do. */
            transactions: {
                end: components["schemas"]["Transaction"];
                /** @description Sends the money to the creator. */
                collect: components["schemas"]["Transaction"];
            };
            /** @description Only a sale that takes a token has this and what follows. */
            price?: components["schemas"]["TokenPrice"];
            /** @description What the creator can collect, in the token's smallest unit. */
            balance?: string;
            /** @description What the wallet has of the token. */
            funds?: string;
            /**
             * @description Why the wallet cannot pay now. It is also `paused` if the token's issuer has blocked the sale.
             * @enum {string}
             */
            obstacle?: "funds" | "paused" | "blocked";
        };
        /** @description A price in an ERC-20 token. */
        TokenPrice: {
            /** @description In decimal, in the token's smallest unit: 9 USDC is 9000000. */
            amount: string;
            token: components["schemas"]["Address"];
            symbol: string;
            decimals: number;
        };
        /** @description A price in one of the chain's currencies. The token or its symbol is enough. */
        NewTokenPrice: {
            /** @description In decimal, in the token's smallest unit: 9 USDC is 9000000. */
            amount: string;
            token?: components["schemas"]["Address"];
            symbol?: string;
            /** @description If it is given, it must be the token's. */
            decimals?: number;
        };
        /** @description A transaction that a wallet can send as it is. */
        Transaction: {
            chain: number;
            to: components["schemas"]["Address"];
            /** @description In hex. */
            data: string;
            /** @description In words. */
            does: string;
        };
        /** @description Where a sale will be, and how to make it. */
        PreparedSale: {
            chain: number;
            contract: components["schemas"]["Address"];
            transactions: components["schemas"]["Transaction"][];
        };
        /** @description Videos that belong together. */
        Series: {
            id: string;
            title: components["schemas"]["Title"];
            description?: string;
            creator: string;
            /** @description The gate of all its videos. Without one, each video has its own. */
            gate?: components["schemas"]["Gate"];
            /** Format: date-time */
            created_at: string;
            /** Format: date-time */
            updated_at: string;
            /** @description Only in the answer to a request that has set the gate. */
            warnings?: components["schemas"]["Warning"][];
            /**
             * @description How viewers find the series. link: only by its own link. episodes: from its videos too, but a listed video never leads to an unlisted one. public: from each of its videos.
             * @enum {string}
             */
            visibility?: "link" | "episodes" | "public";
            /** @description Ids of its first 1,000 videos, in order. Lists leave it out. */
            videos?: string[];
            /** @description Page for viewers, with the published and announced videos. */
            watch_url?: string;
            /** @description Id of a public video that strangers can watch instead of the episodes that have no trailer of their own. */
            trailer?: string;
        };
        /** @description A page of series. */
        ListSeriesResponse: {
            series: components["schemas"]["Series"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description What can change about a series. */
        SeriesChanges: {
            title?: components["schemas"]["Title"];
            description?: string | null;
            gate?: components["schemas"]["Gate"] | null;
            /**
             * @description How viewers find the series.
             * @enum {string}
             */
            visibility?: "link" | "episodes" | "public";
            /** @description Videos of the series that come first, in this order. The others follow in the order that they had. */
            videos?: string[];
            /** @description Id of a public video that strangers can watch instead of the episodes that have no trailer of their own. */
            trailer?: string | null;
        };
        /** @description What this origin needs from others. */
        SiteSetup: {
            /** @description The operator has set `origin.studio_setup`. Otherwise only the configuration file counts. */
            enabled: boolean;
            /** @description The node to which changes apply. */
            node: string;
            /**
             * @description Whether the caller may change it now. With sign_in, signing in again with a passkey or a wallet helps. With not_vouched, it does not: the passkey or the membership goes back to an old session, a login link or an API key.
             * @enum {string}
             */
            confirmation: "confirmed" | "sign_in" | "not_vouched";
            /** @description The node is about to restart its roles, because a chain was added or removed. */
            restarting: boolean;
            /** @description The node has a key that can pay fees. */
            has_paying_key: boolean;
            chains: components["schemas"]["SetupChain"][];
            /** @description The chains that have a built-in profile. */
            known_chains: components["schemas"]["KnownChain"][];
            mail: components["schemas"]["SetupMail"];
            backups: components["schemas"]["SetupBackups"];
        };
        /** @description A chain and its providers. */
        SetupChain: {
            id: number;
            name: string;
            /** @description Its coins have no value. */
            test: boolean;
            /**
             * @description Where the providers are set. The configuration file overrides the studio.
             * @enum {string}
             */
            source: "studio" | "file";
            /** @description The studio has providers too, which the file overrides. */
            overridden: boolean;
            /** @description The hosts of the providers, in order of preference. */
            hosts: string[];
            /** @description The most that fees may cost in a day, in the chain's coin. Empty if this origin pays none. */
            daily_limit: string;
            /** @description The configuration file sets that limit. */
            daily_limit_in_file: boolean;
            /** @description This node is a watcher, so these providers decide who may watch. Otherwise it only pays through them. */
            watched_here: boolean;
            /** @description Other watchers of the chain. They keep the providers in their own files. */
            other_watchers: string[];
            /** @description Edges and watchers whose files lack the chain. Such an edge cannot serve videos whose gates name it. */
            unknown_to: string[];
        };
        /** @description A chain that has a built-in profile. */
        KnownChain: {
            id: number;
            name: string;
            test: boolean;
        };
        /** @description The mail server. Without one, only the source is set. */
        SetupMail: {
            /** @enum {string} */
            source: "none" | "studio" | "file";
            /** @description The studio has a server too, which the file overrides. */
            overridden: boolean;
            host: string;
            port: number;
            /** @description TLS begins with the connection, as on port 465. Otherwise STARTTLS is required. */
            implicit_tls: boolean;
            /** @description Empty if the file sets it, or if it is the same as the password. */
            user: string;
            from: string;
            /** @description Emails a day. */
            daily_limit: number;
        };
        /** @description The destination of backups. The bucket is only named if the studio sets it. */
        SetupBackups: {
            /** @enum {string} */
            source: "none" | "studio" | "file";
            /** @description The studio has a bucket too, which the file overrides. */
            overridden: boolean;
            /** @description The operator has set `backup.key_file`, without which there are no backups. */
            has_key: boolean;
            endpoint: string;
            region: string;
            bucket: string;
            prefix: string;
            /** @description An owner has chosen to sell without backups. */
            declined: boolean;
        };
        /** @description A new provider, or a saved one. Set one of the two fields. */
        ProviderEntry: {
            /** @description An https or wss URL, with the provider's key. */
            url?: string;
            /** @description The host of a saved provider, which keeps its URLs. */
            host?: string;
        };
        /** @description A live show. */
        Show: {
            /** @description Id of its video. */
            id: string;
            title: string;
            /** @enum {string} */
            state: "waiting" | "live" | "interrupted" | "ended";
            /** Format: date-time */
            started_at?: string;
            /** Format: date-time */
            ended_at?: string;
            /** @description Why it was interrupted or has ended. */
            reason?: string;
            watch_url?: string;
            /** @description How much is recorded. */
            duration_seconds: number;
            /** @description Addresses for encoders, the encrypted one first. */
            servers?: string[];
            /** @description Only in the answer that creates or resets it. */
            stream_key?: string;
            /** @description Server and stream key as one address, in the same answers. */
            rtmp?: string;
            rtmps?: string;
            /** @description Missing while no encoder is connected. */
            encoder?: components["schemas"]["EncoderInfo"];
            /** @description The latest refusal since an encoder was last accepted, or the origin started. */
            refusal?: components["schemas"]["ShowRefusal"];
            /** @description Advice for the creator. */
            warnings?: string[];
            /** @description Whether the show rehearses until it is started, even without publish_at. */
            rehearse?: boolean;
            /**
             * Format: date-time
             * @description The start time, until it has come.
             */
            publish_at?: string;
            /** @description How long the show waits for its encoder. */
            pause_limit_seconds?: number;
            /** @description The time until the show ends, while it waits for its encoder to return. */
            pause_seconds_left?: number;
            /** @description The length at which the show ends. */
            max_length_seconds?: number;
            /** @description Whether its stream key was that of an earlier show. */
            key_reused?: boolean;
            /** @description What a preview would play before the show has begun. The state is waiting meanwhile. */
            rehearsal?: components["schemas"]["Rehearsal"];
        };
        /** @description What an encoder has sent before the start of its show. */
        Rehearsal: {
            /** Format: date-time */
            started_at: string;
            duration_seconds: number;
            /** @description False once the encoder has stopped. */
            running: boolean;
        };
        /** @description What an encoder sends. The rates are those of the latest segment. */
        EncoderInfo: {
            codecs: string;
            width?: number;
            height?: number;
            frame_rate?: number;
            /** @description The longest interval between key frames. */
            key_frame_seconds?: number;
            /** @description Bits a second. */
            bitrate: number;
        };
        /** @description Why an encoder was turned away. */
        ShowRefusal: {
            /** Format: date-time */
            at: string;
            reason: string;
        };
        /** @description What can change about a show. Its start time is publish_at of its video. */
        ShowChanges: {
            /** @description Rehearse until the show is started, even without publish_at. */
            rehearse?: boolean;
            /** @description How long the show waits for its encoder, up to 24h. It counts from the beginning of each pause. */
            pause_limit?: components["schemas"]["Duration"];
        };
        ListShowsResponse: {
            shows: components["schemas"]["Show"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description The websites whose pages may show a video. */
        VideoSites: {
            /** @description Origins such as https://blog.example.org. */
            sites: string[];
            /** @description The list for all videos. */
            all_videos: string[];
        };
        /** @description The websites whose pages may show all videos. */
        Sites: {
            /** @description Origins such as https://blog.example.org. */
            sites: string[];
        };
        /** @description The brand on the pages that customers see. */
        Site: {
            name?: string;
            /** @description The colour of buttons, as #rrggbb. */
            accent?: string;
            /** @description A few words for the home page and its link previews. */
            about?: string;
            /** @description An email address, or a page over https. */
            contact?: string;
            /** @description A page over https. */
            terms_url?: string;
            /** @description Path of the logo at this origin. */
            logo_url?: string;
            /** @description Address of the home page, if there is one. */
            home_url?: string;
            /** Format: date-time */
            updated_at?: string;
            /** @description Everybody sees a sharp frame of each gated video that has no poster of its own. */
            sharp_thumbnails?: boolean;
            privacy_url?: string;
            legal_notice_url?: string;
            /** @description The origin shows each text at /terms, /privacy or /legal-notice, unless its link is set. */
            terms_text?: string;
            privacy_text?: string;
            legal_notice_text?: string;
            /** @description Follows the greeting in the confirmation of a payment by card. */
            purchase_email_text?: string;
            /** @description Follows the greeting in an email with a claim link, unless that was bought by card or has been replaced. */
            link_email_text?: string;
        };
        /** @description An email as a customer would get it. */
        EmailPreview: {
            /** @enum {string} */
            language: "en" | "de" | "es" | "fr" | "ja" | "pt" | "zh";
            subject: string;
            text: string;
        };
        /** @description What can change about the brand. Null or an empty text removes a field. */
        SiteChanges: {
            name?: string | null;
            /** @description The colour of buttons, as #rrggbb. Text in it gets a shade with enough contrast. */
            accent?: string | null;
            /** @description Up to 300 characters. */
            about?: string | null;
            /** @description An email address, or a page over https. */
            contact?: string | null;
            /** @description A page over https. */
            terms_url?: string | null;
            /** @description Show everybody a sharp frame of each gated video that has no poster of its own, instead of a blurred one. */
            sharp_thumbnails?: boolean | null;
            /** @description A page over https. */
            privacy_url?: string | null;
            /** @description A page over https. */
            legal_notice_url?: string | null;
            /** @description Plain text of up to 200 KiB, like the next two. A line that begins with # is a heading. */
            terms_text?: string | null;
            privacy_text?: string | null;
            legal_notice_text?: string | null;
            /** @description Plain text of up to 1,000 characters, like the next. */
            purchase_email_text?: string | null;
            link_email_text?: string | null;
        };
        /** @description What can change about an offer. */
        OfferChanges: {
            /** @description A page over https. Removing it removes the words too. */
            url?: string | null;
            /** @description What viewers find there. */
            words?: string | null;
            /** @description Contracts that sell passes on the watch page itself. */
            sales?: components["schemas"]["SaleRef"][] | null;
        };
        /** @description Who depends on the site's domain. A pass counts as live if its expiry cannot be read. */
        SitePasskeys: {
            /** @description Of customers' passkeys. Empty if they are off. */
            domain: string;
            /** @description Passkeys of that domain that have a live pass. */
            customers: number;
            /** @description Those of them without a reachable order. */
            without_email: number;
            /** @description Members of the team who have no wallet. */
            members: number;
            /** @description Passkeys of earlier domains that have a live pass. */
            stranded: number;
            /** @description The operator has set `origin.mail`. */
            sends_mail: boolean;
        };
        /** @description A page of stranded orders. */
        ListStrandedOrdersResponse: {
            stranded_orders: components["schemas"]["StrandedOrder"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description An order whose pass is on a passkey of an earlier domain. */
        StrandedOrder: {
            contract: components["schemas"]["Address"];
            token_id: string;
            /** @description Empty once its wallet is erased. */
            order_id: string;
            name?: string;
            email?: string;
            /** @description Of its passkey. */
            domain: string;
            /** @description False without an email address, or if its link was replaced and not emailed. */
            reachable: boolean;
            /**
             * @description Of the email that says that the site has moved.
             * @enum {string}
             */
            mail_state?: "waiting" | "sent" | "refused" | "skipped";
            /** @description Why the email waits, or was not sent. */
            mail_detail?: string;
            /**
             * Format: date-time
             * @description When it was asked for, or else when it reached its state.
             */
            mail_at?: string;
        };
        /** @description What was queued. */
        MailStrandedOrdersResponse: {
            /** @description Queued by this request. */
            emails: number;
            /** @description All that are stranded. */
            orders: number;
            /** @description Those of them that email cannot reach. */
            unreachable: number;
        };
        /** @description The search for the source of one copy. The copy is deleted when it ends. */
        Trace: {
            id: string;
            video: components["schemas"]["VideoID"];
            /** @enum {string} */
            state: "receiving" | "waiting" | "reading" | "done" | "failed";
            /** @description Of reading, from 0 to 100. */
            percent: number;
            size_bytes: number;
            received_bytes: number;
            /** @description The wallets that the copy came from, the surest first. */
            matches: components["schemas"]["TraceMatch"][];
            /**
             * @description Why a trace that is done names nobody: - too_short: the copy has too few bits for this audience, or for a mix of two viewers' copies. - too_damaged: too few of its bits can be read. - another_video: it shows none of the video's stored files, or is changed beyond recognition. - no_mark: it is clean and has no watermark, like the original or other slides of the same design. - no_viewer: its watermark belongs to no recorded viewer.
             * @enum {string}
             */
            reason?: "another_video" | "no_mark" | "too_damaged" | "too_short" | "no_viewer";
            /** @description The same as a sentence, or why the trace has failed. */
            detail?: string;
            /** @description How many wallets the copy was compared with. */
            viewers: number;
            /** @description Key windows of the video that the copy shows. Each has one bit. */
            bits_shown: number;
            /** @description Those whose bit could be read. */
            bits_read: number;
            /** @description How many are needed to name one of the viewers, if none is wrong. */
            bits_needed: number;
            /** @description Sentences about the copy, whether or not it names somebody. */
            notes?: string[];
        };
        /** @description A wallet that a copy came from. */
        TraceMatch: {
            wallet: components["schemas"]["Address"];
            /** @description An upper bound on the chance that any innocent viewer matches as well. It is always below one in a million. */
            chance: number;
            /** @description Bits that were read and differ from the wallet's. */
            bits_wrong: number;
            /** @description Your team's label for the wallet, or the name of an order that it claimed. */
            name?: string;
            email?: string;
            /** @description Of an order that the wallet claimed. */
            order_id?: string;
            /** @description Id of the customer who has the wallet. */
            customer?: string;
            /**
             * @description Why the wallet may be somebody else's than the buyer's: - link_replaced: the order's link was replaced after the wallet had its pass, as after a theft. - recovered: the pass was recovered by email, from this wallet or into it. - address_changed: the order got another email address after the wallet had its pass, so a stranger at the first one may have claimed it. Release 0.5 did not record this. - several_buyers: it has had the passes of different buyers. - moved_here: the pass was moved into it, and it has claimed none itself.
             * @enum {string}
             */
            doubt?: "link_replaced" | "recovered" | "address_changed" | "several_buyers" | "moved_here";
            /** @description Sentences about the wallet as a whole. */
            detail?: string;
            /** @description Up to 20 passes that the wallet has or had, the disputed ones first. */
            history?: components["schemas"]["TracePass"][];
        };
        /** @description A pass that a traced wallet has or had. */
        TracePass: {
            chain: number;
            contract: components["schemas"]["Address"];
            /** @description Missing for a contract that was not made here. */
            pass_name?: string;
            token_id: string;
            order_id?: string;
            /**
             * @description How the wallet got it.
             * @enum {string}
             */
            how: "claimed" | "given" | "recovered" | "moved" | "transferred" | "on_chain";
            /**
             * Format: date-time
             * @description When the wallet got it, if that is known.
             */
            since?: string;
            /**
             * Format: date-time
             * @description When the order last got a new link, if that may have been after the wallet got the pass.
             */
            link_replaced_at?: string;
            /**
             * Format: date-time
             * @description When the pass was last recovered by email, unless that is known to be before it came to the wallet.
             */
            recovered_at?: string;
            /** @description The wallet that has it now. Missing if none does. */
            holder?: components["schemas"]["Address"];
            /** @description Id of the customer whose page has the pass. That need not be the owner of the traced wallet. */
            customer: string;
            /** @description Whether ending the pass would only affect this wallet, or one that it has moved the pass to. */
            can_take_back: boolean;
            /** @description All this as sentences, with dates in UTC. */
            detail: string;
        };
        /** @description The generation of a video's captions. */
        Transcription: {
            /**
             * @description It waits for the video's file, for its turn, or for another attempt.
             * @enum {string}
             */
            state: "waiting" | "running" | "failed" | "done";
            language: string;
            /** Format: date-time */
            requested_at: string;
            /** @description How much of the sound is transcribed. */
            done_seconds: number;
            /** @description 0 until it has begun. */
            total_seconds: number;
            /** @description Why the last attempt failed, with the server's own words. */
            reason?: string;
            /**
             * Format: date-time
             * @description When the next attempt is made.
             */
            retry_at?: string;
            /** @description The id of the track. It is missing if none was added; the notes then say why. */
            captions?: string;
            /** @description What was left out. */
            notes?: string[];
        };
        /** @description Whether and where captions are generated. */
        TranscriptionSettings: {
            /** @description The operator has set up a transcription server. */
            available: boolean;
            /** @description The server that hears the sound. */
            host?: string;
            model?: string;
            /** @description The language in which all new videos get captions. It is missing if they get none. */
            new_videos_language?: string;
        };
        /** @description The file formats, the most common first, and the limits. */
        ListFormatsResponse: {
            formats: {
                /** @example MP4 and MOV */
                name: string;
                /** @description Lower-case extensions without the dot, for the `accept` attribute of a file input. */
                endings: string[];
                /** @description Audio only: the video shows the file's cover or its title. */
                sound?: boolean;
            }[];
            /** @description Limit for a file. */
            max_bytes: number;
            max_duration_seconds: number;
            /** @description Limit for a picture, width times height. */
            max_pixels: number;
            /** @description Whether new files also get AV1 unless their video says otherwise. */
            av1: boolean;
        };
        /** @description A link for one upload. */
        UploadLink: {
            /** @description The endpoint for a tus client, such as tus-js-client. */
            url: string;
            /** @description Id of the video, which this request creates. */
            video: string;
            /** Format: date-time */
            expires_at: string;
            warnings?: components["schemas"]["Warning"][];
            id: string;
        };
        /** @description Whether a file will be accepted. */
        Check: {
            /**
             * @description more: send the parts in want; taken: the file will be accepted unless another part is damaged; unknown: cannot be decided without the whole file.
             * @enum {string}
             */
            state: "more" | "taken" | "unknown";
            want?: {
                offset: number;
                length: number;
            }[];
            /** @description Content of a file that will be accepted. */
            found?: {
                container: string;
                /** @description As displayed. Missing for audio only. */
                width?: number;
                height?: number;
                /** @description Missing if only the whole file shows it. */
                duration_seconds?: number;
                video_codec?: string;
                audio: {
                    codec: string;
                    channels: number;
                    language?: string;
                }[];
                /** @description What will be left out, in words. */
                notes: string[];
            };
        };
        /** @enum {string} */
        VideoState: "created" | "uploading" | "uploaded" | "probed" | "transcoding" | "packaged" | "published" | "failed";
        /** @description A video, from its upload on. */
        Video: {
            id: string;
            title: components["schemas"]["Title"];
            creator: string;
            state: components["schemas"]["VideoState"];
            /** @description Why processing failed. */
            reason?: string;
            /** @description Increases with each change of ownership. */
            epoch: number;
            /** @description Increases with each write. */
            version: number;
            /** Format: date-time */
            created_at: string;
            /** Format: date-time */
            updated_at: string;
            /** @description Id of its upload. */
            upload?: string;
            /** @description What was found in the file. */
            source?: components["schemas"]["Source"];
            /** @description Renditions and chunks. */
            plan?: components["schemas"]["Plan"];
            /** @description Numbers of the finished chunks. */
            chunks_done?: number[];
            /** @description The packaged files. Lists leave it out. */
            manifest?: components["schemas"]["Manifest"];
            gate?: components["schemas"]["Gate"];
            /** @description Whether the creator wants the video to be published. */
            publish: boolean;
            /** @description Whether the edges' home page lists the video once it is published. */
            listed: boolean;
            /** @description The poster that the creator has chosen, or the automatic one. */
            poster?: components["schemas"]["Blob"];
            offer?: components["schemas"]["Offer"];
            /** @description Websites whose pages may show the video, besides those for all videos. */
            sites?: string[];
            /** @description Text about the video, with several lines if you like. Viewers see it. */
            description?: string;
            /** @description Parts that viewers can jump to. */
            chapters?: components["schemas"]["Chapter"][];
            /** @description Id of the series that the video belongs to. */
            series?: string;
            /** @description Your own id for the video. Viewers never see it. */
            external_id?: string;
            /** @description Data of your own, up to 16 KiB. Viewers never see it. */
            metadata?: {
                [key: string]: string;
            };
            /**
             * Format: date-time
             * @description When the video is published, or as soon as it is ready after that.
             */
            publish_at?: string;
            /** @description Missing if the video still has the captions of its file. */
            captions?: components["schemas"]["Captions"][];
            /** @description Whether the latest change of the captions has not reached viewers yet. */
            captions_pending?: boolean;
            /** @description Set if this record prepares a new file for another video. */
            replaces?: components["schemas"]["Replaces"];
            /** @description Id of the record that prepares a new file for this video. */
            replacement?: string;
            /** @description When the video got its current file, and what of the video did not fit it. */
            replaced?: components["schemas"]["Replaced"];
            /** @description Earlier files. Each is kept for a day, so that its viewers can finish. */
            previous?: components["schemas"]["PreviousFile"][];
            /** @description Page for viewers, in a cluster with a DNS zone. */
            watch_url?: string;
            /** @description Only in the answer to a request that has set a gate. */
            warnings?: components["schemas"]["Warning"][];
            /** @description Whether viewers can watch the video. While its state is transcoding, they can watch what is ready so far. */
            playable?: boolean;
            /** @description Whether the link of the scheduled video shows its title, poster and time before it is published. */
            announce?: boolean;
            /**
             * Format: date-time
             * @description When the video joined its series.
             */
            series_joined_at?: string;
            /** @description Set if the video is or was a live show. */
            show?: components["schemas"]["VideoShow"];
            /** @description Whether the video's files also get AV1. Missing means that origin.av1 decides. */
            av1?: boolean;
            /** @description Missing until the file is packaged, and if it is to have no AV1. */
            av1_status?: components["schemas"]["AV1Status"];
            /** @description Whether everybody may watch the video, although its series has a gate. */
            free?: boolean;
            /** @description Id of a public video that strangers can watch instead. It may since have been deleted, unpublished or gated. */
            trailer?: string;
            /** @description Id of the video from whose beginning this trailer was made. */
            trailer_of?: string;
            /** @description Set if the file is, or will be, a part of a video. */
            excerpt?: components["schemas"]["Excerpt"];
            /** @description Set while the origin fetches the file. */
            fetch?: components["schemas"]["Fetch"];
            /** @description Whether each wallet gets a marked copy of the video's next file. */
            trace?: boolean;
            /** @description Whether each wallet gets a marked copy of the file that it has. */
            traced?: boolean;
            /** @description Whether the player shows the viewer's short address over the picture. */
            viewer_overlay?: boolean;
            /** @description Earlier files that are kept for tracing. */
            kept?: components["schemas"]["KeptFile"][];
            /** @description The next file's content keys begin here at the earliest. Set by an undo. */
            reserved_key_windows?: number;
            /** @description A wider gate that was set while a new file was being prepared. Until then, `gate` has only its restrictions. */
            next_gate?: components["schemas"]["NextGate"];
            /** @description Set if the poster is a frame of the video. It is removed together with that frame. */
            poster_frame?: components["schemas"]["PosterFrame"];
        };
        /** @description A gate that takes effect with the file of one replacement, and never if that is given up. */
        NextGate: {
            /** @description Id of the record that prepares the file. */
            replacement: string;
            gate?: components["schemas"]["Gate"];
            /** @description Whether the video becomes a free episode instead. */
            free?: boolean;
        };
        /** @description A moment of a video's file. */
        PosterFrame: {
            /** @description Number of the file. */
            file: number;
            at_seconds: number;
        };
        /** @description A part of a video. Its times are rounded to frames. */
        Excerpt: {
            video: string;
            /** @description Number of that video's file. */
            file: number;
            from_seconds: number;
            to_seconds: number;
            /** @description Whether a trim deletes the earlier files at once. */
            drop_previous?: boolean;
        };
        /** @description Where the origin fetches a file. */
        Fetch: {
            host: string;
            audio_tracks?: string;
        };
        /** @description How far a video's show has come. /v1/shows has more. */
        VideoShow: {
            /** @enum {string} */
            state: "waiting" | "live" | "interrupted" | "ended";
            /** Format: date-time */
            started_at?: string;
            /** Format: date-time */
            ended_at?: string;
            /** @description 0 until it has ended. */
            duration_seconds: number;
            reason?: string;
            /** @description Whether it rehearses until it is started, even without publish_at. */
            rehearse?: boolean;
            /** @description How long it waits for its encoder, if the creator has set that. */
            pause_limit_seconds?: number;
        };
        /** @description A part of a video that viewers can jump to. */
        Chapter: {
            /** @description Seconds from the start of the video. */
            start: number;
            title: components["schemas"]["Title"];
        };
        /** @description A text track of a video. */
        Captions: {
            id: string;
            /** @description Such as en or pt-BR. */
            language?: string;
            /** @description Name that viewers see. By default that of the language. */
            label?: string;
            /**
             * @description Whether the text comes from the video's file or was uploaded.
             * @enum {string}
             */
            source: "file" | "upload";
            /** @description Changes with an uploaded text. */
            revision?: string;
            /** @description The video's file was replaced by one of another length, so the times may no longer fit. */
            needs_review?: boolean;
            /** @description How the file was read. Only the answer to a request with a file has it. */
            read?: components["schemas"]["CaptionsReport"];
            /** @description The track was generated from the sound, and nobody has changed its text. Its source is then upload. */
            automatic?: boolean;
        };
        /** @description For which video a new file is prepared. */
        Replaces: {
            video: string;
            /** @description Number of the file among those of the video. */
            cut: number;
            /** @description Number of its first content key. */
            first_key_window: number;
            /** @description Whether the replaced file is to be kept for tracing. */
            keep_previous?: boolean;
            /** @description Whether the file is the video's own show, transcoded. */
            recording?: boolean;
        };
        /** @description When a video got its current file. */
        Replaced: {
            /** Format: date-time */
            at: string;
            /** @description What happened to captions and chapters, and what to check, in words. */
            notes?: string[];
            /** @description Number of the earlier file that an undo brought back as the current one. */
            restored_file?: number;
            /**
             * Format: date-time
             * @description When the replaced file was deleted.
             */
            previous_deleted_at?: string;
            /**
             * Format: date-time
             * @description Since when the video has begun with the same footage. A trailer that was made from it earlier is deleted.
             */
            same_start_since?: string;
        };
        /** @description An earlier file that is kept for tracing. */
        KeptFile: {
            /** @description Its number among the files of the video. */
            file: number;
            /** @description CID of its folder. */
            root: string;
            /**
             * Format: date-time
             * @description When it is deleted.
             */
            until: string;
        };
        /** @description An earlier file that is still stored. */
        EarlierFile: {
            /** @description Its number among the files of the video. */
            file: number;
            duration_seconds: number;
            /** @description Whether its copies are marked. */
            traced: boolean;
            /** @description Whether it is kept for tracing. */
            kept: boolean;
            /** Format: date-time */
            replaced_at?: string;
            /**
             * Format: date-time
             * @description Until then it can be brought back, and its copies can be traced.
             */
            stored_until: string;
            /** @description Whether an undo that names no file brings this one back. */
            undo_default: boolean;
            /** @description Whether an undo needs use_current_gate. */
            gate_changed: boolean;
            /** @description What an undo would lose or change, in words. */
            undo_warnings?: string[];
            /** @description Whether the next trim or replacement would delete it before stored_until, to make room. */
            deleted_by_next_change: boolean;
        };
        /** @description A file that was replaced. */
        PreviousFile: {
            /** @description CID of its folder. */
            root: string;
            /**
             * Format: date-time
             * @description When its viewers lose it. It is then deleted, unless it is kept for tracing.
             */
            until: string;
        };
        /** @description A page of videos, without manifests. */
        ListVideosResponse: {
            videos: components["schemas"]["Video"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description The words that were found instead of those in q. */
            did_you_mean?: string;
            /** @description By the id of the video. Only with plays_days. */
            plays?: {
                [key: string]: number;
            };
        };
        /** @description What can change about a video. */
        VideoChanges: {
            title?: components["schemas"]["Title"];
            /** @description Whether the edges' home page lists the video. */
            listed?: boolean;
            /** @description Text about the video, with several lines if you like. Viewers see it. */
            description?: string | null;
            /** @description Parts that viewers can jump to. */
            chapters?: components["schemas"]["Chapter"][] | null;
            /** @description Id of the series that the video belongs to. */
            series?: string | null;
            /** @description Your own id for the video. Viewers never see it. */
            external_id?: string | null;
            /** @description Is merged with what is stored. Null removes a key, or everything. */
            metadata?: {
                [key: string]: string | null;
            } | null;
            /**
             * Format: date-time
             * @description When the video is published, or as soon as it is ready after that.
             */
            publish_at?: string | null;
            /** @description Whether its link shows title, poster and time until publish_at. Cancelling the schedule turns it off. */
            announce?: boolean;
            /** @description Whether the video's files also get AV1, which needs the uploaded file. False deletes the AV1 that it has. */
            av1?: boolean;
            /** @description True lets everybody watch an episode of a series that has a gate. False gives it that gate again. */
            free?: boolean;
            /** @description Id of a published, public video that strangers can watch instead. */
            trailer?: string | null;
            /** @description Whether each wallet gets a marked copy of the video's next file. Not for public videos and shows. */
            trace?: boolean;
            /** @description Whether the player shows the viewer's short address over the picture. */
            viewer_overlay?: boolean;
        };
        /** @description What became of each video. Those without a problem are changed. */
        BatchUpdateVideosResponse: {
            results: {
                video: string;
                problem?: components["schemas"]["Problem"];
            }[];
            warnings?: components["schemas"]["Warning"][];
        };
        /** @description A page of the trash. */
        ListTrashResponse: {
            videos: components["schemas"]["DeletedVideo"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A video in the trash. */
        DeletedVideo: {
            id: components["schemas"]["VideoID"];
            title: string;
            /** Format: date-time */
            deleted_at: string;
            /**
             * Format: date-time
             * @description When it is deleted permanently.
             */
            expires_at: string;
            /** @description The video from which this trailer was made. Restoring that restores this one too. */
            trailer_of?: components["schemas"]["VideoID"];
        };
        /** @description The earlier files of a video, at most 8. */
        ListEarlierFilesResponse: {
            files: components["schemas"]["EarlierFile"][];
        };
        /** @description Where to upload the new file. */
        ReplaceFileResponse: {
            /** @description Id of the record that prepares the new file, with its own progress. It disappears when it is done. */
            video: string;
            /** @description URL for a tus upload. */
            upload: string;
            /** @description Metadata that the upload needs. */
            metadata: {
                [key: string]: string;
            };
        };
        /** @description How far a video is. */
        Progress: {
            video: string;
            state: components["schemas"]["VideoState"];
            /** @enum {string} */
            stage: "upload" | "probe" | "transcode" | "package" | "done";
            percent: number;
            /** @description 0 if unknown. */
            eta_seconds: number;
            /** @description Why processing failed. */
            reason?: string;
            /** @description Why the fetch of the file is waiting for its server, and until when. The stream of events does not have it. */
            waiting?: string;
        };
        /** @description A page of jobs. */
        ListJobsResponse: {
            jobs: components["schemas"]["Job"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A video that is being processed. */
        Job: {
            video: string;
            title: string;
            state: components["schemas"]["VideoState"];
            stage: string;
            percent: number;
            /** @description 0 if unknown. */
            eta_seconds: number;
            chunks_done: number;
            chunks: number;
            /** @description The origin that processes it. */
            node: string;
            /** @description The chunks that are being transcoded. */
            running: components["schemas"]["RunningChunk"][];
        };
        /** @description A chunk that is being transcoded. */
        RunningChunk: {
            /** @description Counted from 0. */
            chunk: number;
            /** @description The machine that runs it: the origin or a worker. */
            node: string;
            percent: number;
        };
        /** @description The link to a preview. */
        Preview: {
            url: string;
            /** Format: date-time */
            expires_at: string;
            id: string;
        };
        /** @description What was found in the file of a video. */
        Source: {
            /** @description ffmpeg's name of the container format. */
            demuxer: string;
            /** @description In square pixels, after rotation. */
            width: number;
            height: number;
            /** @description In nanoseconds. */
            duration: number;
            /** @description frame_rate_num / frame_rate_den is the constant frame rate of the packaged video. */
            frame_rate_num: number;
            frame_rate_den: number;
            video_codec: string;
            interlaced?: boolean;
            hdr?: boolean;
            audio: components["schemas"]["AudioTrack"][];
            captions?: components["schemas"]["TextTrack"][];
            size_bytes: number;
            /** @description Index of the video track that is used, from 0. */
            picture?: number;
            /** @description Orientation of the picture in the file. */
            turned?: string;
            /** @description ffmpeg's names of the colour matrix and of the HDR transfer function. */
            matrix?: string;
            curve?: string;
            /** @description Whether the picture has transparency, which is shown as black. */
            alpha?: boolean;
            /** @description Nanoseconds until the first key frame. */
            lead?: number;
            /** @description For how many nanoseconds the last frame is repeated, because the audio is longer. */
            held?: number;
            /** @description Whether the file has no reliable index, so that a copy is encoded. */
            copied?: boolean;
            /** @description What an audio-only video shows. */
            card?: components["schemas"]["Card"];
            /** @description What of the file is left out, in words. */
            notes?: string[];
            /** @description Set if the decoder must work around a fault of this build of x264. */
            x264_build?: number;
        };
        /** @description An audio track of a file. */
        AudioTrack: {
            /** @description Among the audio tracks, from 0. */
            index: number;
            language: string;
            channels: number;
            codec: string;
            title?: string;
            /** @enum {string} */
            role?: "commentary" | "description";
            /** @description Plays unless the viewer wants another track. If no track has it, the first one plays. */
            default?: boolean;
            /** @description Indexes of the tracks that are mixed into this one. */
            with?: number[];
            /** @description The gain of each channel on the left side of a mix. */
            left?: number[];
            /** @description The same for the right side. */
            right?: number[];
        };
        /** @description A text track of a file. */
        TextTrack: {
            /** @description Among the text tracks, from 0. */
            index: number;
            codec: string;
            language?: string;
            title?: string;
            /** @description Shown also to viewers who have switched captions off. */
            forced?: boolean;
            /** @description Describes sounds, for people who cannot hear them. */
            sounds?: boolean;
        };
        /** @description The picture of an audio-only video. */
        Card: {
            /** @description Whether it is the file's cover art. If not, it is the title on a plain background. */
            cover: boolean;
            title?: string;
        };
        /** @description How a video is encoded. */
        Plan: {
            source: components["schemas"]["Source"];
            /** @description Of the picture, the highest first, then of the sound. */
            renditions: components["schemas"]["Rendition"][];
            /** @description Of the whole video. */
            frames: number;
            /** @description In a segment. */
            gop_frames: number;
            chunks: components["schemas"]["Chunk"][];
            /** @description Segments under one content key. */
            key_window_segments: number;
            /** @description Whether the picture is encoded in two variants. */
            traced?: boolean;
        };
        /** @description One encoding of the picture or the sound. */
        Rendition: {
            /** @description Such as 1080p, 720p, audio or audio-fra. */
            name: string;
            /** @enum {string} */
            kind: "video" | "audio";
            width?: number;
            height?: number;
            crf?: number;
            /** @description Bits a second. */
            max_bitrate?: number;
            bitrate?: number;
            /** @description Index of the audio track. */
            track?: number;
            language?: string;
            /** @description Of an audio track, if viewers can choose among several. */
            title?: string;
            /** @enum {string} */
            role?: "commentary" | "description";
        };
        /** @description A part of a video that is encoded by itself. */
        Chunk: {
            number: number;
            /** @description Name of the rendition, if the chunk is sound. */
            audio?: string;
            first_frame: number;
            frames: number;
            first_segment: number;
            segments: number;
        };
        /** @description The packaged files of a video. */
        Manifest: {
            video: string;
            /** @description In nanoseconds. */
            duration: number;
            /** @description CID of the folder with all files. This is what a creator publishes on a chain. */
            root: string;
            /** @description The HLS multivariant playlist. */
            master: components["schemas"]["Blob"];
            poster?: components["schemas"]["Blob"];
            renditions: components["schemas"]["PackagedRendition"][];
            /** @description Segments under one content key. */
            key_window_segments: number;
            /** @description Number of content keys. */
            key_windows: number;
            first_key_window?: number;
            /** @description Number of the file among those that the video had, missing for the first. */
            cut?: number;
            master_with_captions?: components["schemas"]["Blob"];
            captions?: components["schemas"]["PackagedCaptions"][];
            /** @description Preview pictures. */
            sprites?: components["schemas"]["Sprites"];
            /** @description Whether this is a running show, whose files are not listed. */
            live?: boolean;
            /** @description Target duration of the segments of a show and its recording. */
            target_seconds?: number;
            av1?: components["schemas"]["AV1Ladder"];
            /** @description Whether every segment has two variants. */
            traced?: boolean;
        };
        /** @description The picture in AV1. It shares sound, captions and keys with the other renditions. */
        AV1Ladder: {
            /** @description Its own multivariant playlist. */
            master: components["schemas"]["Blob"];
            renditions: components["schemas"]["PackagedRendition"][];
        };
        /** @description How far the AV1 ladder of a file is. */
        AV1Status: {
            /** @description pending, ready, failed or removing. */
            state: string;
            /** @description Why it failed. */
            reason?: string;
            /** @description How much smaller the largest rendition is than in H.264, without sound. */
            saving_percent?: number;
        };
        /** @description Encrypted bytes. */
        Blob: {
            cid: string;
            size: number;
            /** @description The blocks of a large blob. */
            leaves?: components["schemas"]["Leaf"][];
        };
        /** @description A block of a blob. */
        Leaf: {
            cid: string;
            size: number;
        };
        /** @description A packaged rendition. */
        PackagedRendition: {
            /** @description Such as 1080p, 720p, audio or audio-fra. */
            name: string;
            /** @enum {string} */
            kind: "video" | "audio";
            width?: number;
            height?: number;
            crf?: number;
            /** @description Bits a second. */
            max_bitrate?: number;
            bitrate?: number;
            /** @description Index of the audio track. */
            track?: number;
            language?: string;
            /** @description As in RFC 6381. */
            codecs: string;
            frame_rate?: number;
            /** @description The measured peak, in bits a second. */
            bandwidth: number;
            /** @description Measured, in bits a second. */
            average_bandwidth: number;
            playlist: components["schemas"]["Blob"];
            init: components["schemas"]["Blob"];
            segments: components["schemas"]["Segment"][];
            /** @description Of an audio track, if viewers can choose among several. */
            title?: string;
            /** @enum {string} */
            role?: "commentary" | "description";
        };
        /** @description Packaged captions. */
        PackagedCaptions: {
            /** @description Among the text tracks, from 0. */
            index: number;
            codec: string;
            language?: string;
            title?: string;
            forced?: boolean;
            sounds?: boolean;
            folder: string;
            /** @description Set if the text was uploaded. */
            revision?: string;
            playlist: components["schemas"]["Blob"];
            segments: components["schemas"]["Segment"][];
        };
        /** @description Preview pictures, several in a file. */
        Sprites: {
            /** @description Of one picture. */
            width: number;
            height: number;
            playlist: components["schemas"]["Blob"];
            segments: components["schemas"]["Segment"][];
        };
        /** @description A segment of a rendition. */
        Segment: {
            cid: string;
            size: number;
            leaves?: components["schemas"]["Leaf"][];
            /** @description In nanoseconds. */
            duration: number;
            /** @description Number of its content key. */
            key_window: number;
            take?: components["schemas"]["Take"];
            /** @description The second variant, in a traced file. */
            variant_b?: components["schemas"]["Blob"];
        };
        /** @description Begins where the encoder of a show has connected or changed its format. */
        Take: {
            init: components["schemas"]["Blob"];
            /** Format: date-time */
            at: string;
        };
        /** @description Your own id of the viewer. The message that they sign shows it. */
        ViewerID: string;
        /** @description A wallet that a viewer has linked. */
        ViewerLink: {
            id: string;
            external_id: components["schemas"]["ViewerID"];
            /** @description The only site that can use the link. */
            site: string;
            wallet: components["schemas"]["Address"];
            /** Format: date-time */
            created_at: string;
            /** @description Who created it, in the form of actor in the audit log. */
            created_by: string;
            /** Format: date-time */
            expires_at: string;
        };
        /** @description A session that a viewer's player can use. */
        ViewerSession: {
            session: string;
            video: string;
            /** @enum {string} */
            state: "active";
            /** @description The edge that is best for the viewer. */
            node: string;
            /** @description The block at which the gate was asked. */
            block_number: number;
            /** Format: date-time */
            expires_at: string;
            /** @description Plays in any HLS player, without a header or cookie. Give it to this viewer alone. */
            hls: string;
            /** @description Server-sent events with the state of the session. */
            events: string;
            /** @description Other edges where the same paths work. */
            edges?: string[];
            /** @description The linked wallet that the gate lets in. Missing for a public video. */
            wallet?: components["schemas"]["Address"];
            receipt?: components["schemas"]["Receipt"];
            /** @description Like hls, but in AV1. Missing unless the video has it. */
            hls_av1?: string;
        };
        /** @description The message to sign. */
        PrepareViewerLinkResponse: {
            message: string;
            /**
             * Format: date-time
             * @description Of the message, not of the link.
             */
            expires_at: string;
            /** @description Send it back with the signature. Only for contract accounts. */
            claim?: string;
        };
        /** @description A page of links. */
        ListViewerLinksResponse: {
            links: components["schemas"]["ViewerLink"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description A viewer who plays a video. */
        Session: {
            session: string;
            video: string;
            /** @enum {string} */
            state: "active" | "suspended" | "revoked" | "expired" | "closed";
            /** @description Such as right-lost, chain-stale, session-expired, closed or gate-changed. */
            reason?: string;
            /** @description The reason in words. */
            detail?: string;
            /** @description The edge. */
            node: string;
            /** @description The latest block that the edge knows. */
            block_number: number;
            /** Format: date-time */
            expires_at: string;
            /** @description Of the latest decision. */
            receipt?: components["schemas"]["Receipt"];
            wallet: components["schemas"]["Address"];
        };
        /** @description A page of sessions. */
        ListSessionsResponse: {
            sessions: components["schemas"]["Session"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
            /** @description Edges that did not answer. Their sessions are missing in the list. */
            missing: string[];
            /** @description Edges that have more sessions than they returned. */
            truncated: string[];
        };
        /** @description Who watches now, and what was decided. */
        Activity: {
            watching: number;
            today: {
                granted: number;
                /** @description Without refusals for which only confirmations are missing. */
                denied: number;
                /** @description A wallet that loses several sessions at once counts once, and not at all if it was not watching. */
                revoked: number;
                restored: number;
                /** @description Those of revoked who were cut off by a change of the gate or of the allowed sites. */
                revoked_by_rule: number;
            };
            /** @description Those with viewers or revocations, most viewers first. */
            videos: {
                video: string;
                title: string;
                watching: number;
                revoked_today: number;
                /** @description The newest viewers. */
                wallets: components["schemas"]["Address"][];
                /** @description Viewers who wait for its start. */
                waiting: number;
            }[];
            curve: {
                /** Format: date-time */
                time: string;
                /** @description The most who watched at once in these five minutes. */
                watching: number;
                revoked: number;
            }[];
            /** @description Viewers who wait for the start of a video. They do not count as watching. */
            waiting: number;
        };
        /** @description How a video was watched. */
        Statistics: {
            video: string;
            days: number;
            watch_seconds: number;
            /** @description Different wallets, estimated. */
            viewers: number;
            retention: {
                /** @description Seconds from the beginning. */
                at: number;
                /** @description Of the viewers, from 0 to 1. */
                share: number;
                /** @description How often the part was played. */
                plays: number;
            }[];
            startup: {
                count: number;
                median_ms: number;
                p95_ms: number;
            };
            stalls: {
                count: number;
                /** @description Of watch time. */
                per_hour: number;
            };
            by_day: {
                /** @description Such as 2027-01-31, in UTC. */
                day: string;
                watch_seconds: number;
                viewers: number;
                plays: number;
            }[];
            /** @description Sessions that were admitted. */
            plays: number;
            access: components["schemas"]["AccessFigures"];
            /** @description What viewers got, as players report it. */
            playback: {
                /** @description Admitted viewers who left before the first frame. */
                exits: number;
                /** @description Errors that interrupted playback, including lost connections. */
                errors: number;
                played_seconds: number;
                stalled_seconds: number;
                /** @description Of the time played and stalled together, from 0 to 1. */
                stalled_share: number;
                /** @description The best first. */
                quality: {
                    /** @description The nearest usual size of the picture's shorter side, such as 720. 0 stands for sound only. */
                    height: number;
                    seconds: number;
                    /** @description Of the time played, from 0 to 1. */
                    share: number;
                }[];
            };
        };
        /** @description Whom gates kept out. A viewer counts once for each video until they are admitted. */
        AccessFigures: {
            /** @description Wallets that were refused a session. */
            refused: number;
            /** @description Those of refused who were admitted within 30 days. They count on the day of the refusal. */
            came_back: number;
            /** @description Viewers who lost the right during a session. */
            cut_off: number;
        };
        /** @description How much was watched in a period. Plays and watch time of each breakdown add up to the totals; viewers do not. */
        Analytics: {
            /** @description Missing for the whole library. */
            video?: string;
            /** @description The first day. */
            from: string;
            /** @description The last day. */
            to: string;
            /** @description Where days begin: UTC. */
            time_zone: string;
            totals: {
                /** @description Different wallets, estimated. A session without a wallet counts as one. */
                viewers: number;
                /** @description Sessions that were admitted. */
                plays: number;
                watch_seconds: number;
            };
            /** @description Every day of the period, oldest first. */
            by_day: {
                /** @description Such as 2027-01-31. */
                day: string;
                viewers: number;
                plays: number;
                watch_seconds: number;
            }[];
            /** @description Most watch time first. */
            by_region: {
                /** @description Of the edge, or unknown. */
                region: string;
                viewers: number;
                plays: number;
                watch_seconds: number;
            }[];
            /** @description Most watch time first. */
            by_device: {
                /** @enum {string} */
                device: "computer" | "phone" | "tablet" | "tv" | "other" | "unknown";
                viewers: number;
                plays: number;
                watch_seconds: number;
            }[];
            /** @description Empty for one video. */
            top_videos: {
                video: string;
                title: string;
                viewers: number;
                plays: number;
                watch_seconds: number;
            }[];
            /** @description The videos after top_videos. */
            other_videos?: {
                plays: number;
                watch_seconds: number;
            };
            /** @description Videos that were deleted, or whose statistics were. */
            deleted_videos?: {
                plays: number;
                watch_seconds: number;
            };
            /** @description The last day of the period that an earlier release counted, without regions, devices and repeated plays. */
            earlier_until?: string;
            /** @description Statistics of an earlier release are still being added. */
            importing?: boolean;
            access: components["schemas"]["AccessFigures"];
            /** @description Every day of the period, oldest first. */
            access_by_day: {
                day: string;
                refused: number;
                came_back: number;
                cut_off: number;
            }[];
        };
        /** @description The wallets of a list, and what was left out. */
        ReadWalletListResponse: {
            /** @description Each wallet once, in the order of the list. */
            wallets: {
                address: components["schemas"]["Address"];
                /** @description Where its row begins, from 1. */
                line: number;
                /** @description What its row calls the owner. */
                name?: string;
            }[];
            /** @description The columns that have addresses, up to 20. */
            columns: {
                /** @description From 1. */
                number: number;
                /** @description Its heading. */
                name?: string;
                addresses: number;
                /** @description Its first address, as written. */
                first: string;
            }[];
            /** @description Nothing was taken: repeat the request with one of the columns. */
            needs_column: boolean;
            /** @description Repetitions of wallets. */
            duplicates: number;
            /** @description Entries that gave no wallet, except for titles, headings and comments. */
            left_out: number;
            notes: components["schemas"]["ReadNote"][];
            /** @description Rows that have an email address and no wallet. Such people need claim links. */
            emails?: number;
        };
        /** @description A server that gets events. */
        Webhook: {
            id: string;
            /** Format: uri */
            url: string;
            /** @description Empty for all. */
            types: components["schemas"]["EventType"][];
            description?: string;
            enabled: boolean;
            /** @description Why it was switched off. */
            reason?: string;
            /** @description For ed25519 signatures (v1a). */
            public_key: string;
            /** Format: date-time */
            created_at: string;
            /** @description For the signatures. Only in the answer that creates the webhook or replaces the secret. */
            secret?: string;
            /** @description Who created it, or last changed its URL or added types, in the form of actor in the audit log. */
            created_by?: string;
            /**
             * Format: date-time
             * @description When the key that created it expires. It is switched off then.
             */
            expires_at?: string;
            /**
             * Format: date-time
             * @description Until when requests are also signed with the previous secret.
             */
            previous_secret_expires_at?: string;
            /** @description True if it gets no events, because the member behind it was removed or may no longer read them. An owner can adopt it. */
            suspended?: boolean;
        };
        /** @description An event that was sent to a webhook. */
        Delivery: {
            /** @description Of the event. */
            id: string;
            type: string;
            video?: string;
            /** @enum {string} */
            state: "delivered" | "retrying" | "failed";
            attempts: number;
            /** Format: date-time */
            first_at: string;
            /** Format: date-time */
            last_at: string;
            /** Format: date-time */
            next_at?: string;
            /** @description Of the last answer. */
            status?: number;
            /** @description The beginning of the last answer. */
            response?: string;
            /** @description Why the last attempt failed. */
            error?: string;
            took_ms: number;
        };
        /** @description A page of webhooks. */
        ListWebhooksResponse: {
            webhooks: components["schemas"]["Webhook"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description What can change about a webhook. */
        WebhookChanges: {
            /** Format: uri */
            url?: string;
            /** @description Empty for all. */
            types?: components["schemas"]["EventType"][];
            description?: string;
            enabled?: boolean;
        };
        /** @description A page of deliveries. */
        ListDeliveriesResponse: {
            deliveries: components["schemas"]["Delivery"][];
            /** @description Missing on the last page. */
            next_page_token?: string;
        };
        /** @description Number or hash of a block */
        BlockReference: number | string;
        Delegates: boolean | {
            /** @description The rights that a limited delegation needs. */
            rights: components["schemas"]["Hash"];
        };
        TokenBound: boolean | {
            chain: number;
            /** @description The collection whose tokens have the accounts. */
            contract: components["schemas"]["Address"];
            /** @description In decimal. Those that the wallet ever received if missing. */
            token_ids?: string[];
            implementation: components["schemas"]["Address"];
            salt?: components["schemas"]["Hash"];
        }[];
        Claim: {
            pass_name: string;
            /** @description a JPEG in base64, if it was asked for */
            picture?: string;
            chain: number;
            contract: string;
            token_id: string;
            lasts_seconds?: number;
            /** @enum {string} */
            state: "open" | "ended" | "claiming" | "claimed" | "failed" | "cancelled";
            delayed?: boolean;
            /** @description About how long until the pass arrives. Missing if that is not known, as with an empty account. */
            wait_seconds?: number;
            wallet?: string;
            /** @description up to 100 that the pass opens by itself: series in their order, then the others, newest first */
            videos: {
                title: string;
                url: string;
                /** @description the title of its series */
                course?: string;
            }[];
            passkey_domain?: string;
            /** @description the domain of the passkey that has the pass, if the site has moved to another */
            stranded_at?: string;
            passkey?: string;
            move_nonce?: string;
            replaces?: boolean;
            not_moved?: boolean;
            /** @description the passkey's id in base64url */
            credential_id?: string;
            /** @description the passkey cannot be synced */
            device_bound?: boolean;
            /** @description the viewer has ordered it from a free sale */
            free?: boolean;
            /** @description for an open link: a passkey with which the same email address has claimed before */
            earlier_passkey?: {
                passkey?: string;
                /** @description the passkey's id in base64url */
                credential_id?: string;
                /** @description the passkey cannot be synced */
                device_bound?: boolean;
            };
            /**
             * Format: date-time
             * @description when the pass expires; missing if it does not, or the chain could not be read
             */
            ends_at?: string;
            ended?: boolean;
            /** @description its holder has passed it on or burnt it */
            gone?: boolean;
            /** @description the page with all of the viewer's videos */
            home_url?: string;
            /** @description for a pass that expires: the creator's page for another */
            offer_url?: string;
            offer_words?: string;
            /** @description for a pass that expires: a sale is offered with its videos */
            on_sale?: boolean;
            /** @description the pass stays on passkeys */
            no_resale?: boolean;
            membership?: components["schemas"]["Membership"];
            /** @description the prices by card and the links that sell an expiring pass again */
            plans?: components["schemas"]["OfferPlan"][];
            /** @description it can go to an email account */
            email_login?: boolean;
            /** @description it is in one */
            in_account?: boolean;
            /** @description only in an account: for readCancellation, if its membership was ordered with the account's address */
            cancel_token?: string;
        };
        /** @description An order by card, as its customer sees it. */
        OrderStanding: {
            order: string;
            sale: string;
            pass_name: string;
            contract: string;
            /** @description of the last payment */
            amount: string;
            /**
             * Format: date-time
             * @description of the last payment
             */
            paid_at: string;
            /** @description or disputed */
            refunded?: boolean;
            membership?: components["schemas"]["Membership"];
            /** @description false from a cancellation on, even while membership does not show that yet */
            renews: boolean;
            /** Format: date-time */
            cancelled_at?: string;
            /** Format: date-time */
            withdrawn_at?: string;
            /** @description the request has come from the form, and so perhaps from a stranger */
            unconfirmed?: boolean;
            charged_after_cancelling?: boolean;
            can_resume?: boolean;
            can_rejoin?: boolean;
            /** @description another order pays for the same time, and not_a_gift has this one refunded */
            may_be_gift?: boolean;
        };
    };
    responses: {
        /** @description An error. */
        Problem: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
    };
    parameters: {
        Video: string;
        Upload: string;
        /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
        IdempotencyKey: string;
        /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
        IfMatch: string;
        TusResumable: "1.0.0";
        /** @description `sha1` or `sha256`, a space, and the hash in base64 */
        UploadChecksum: string;
    };
    requestBodies: never;
    headers: never;
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    listArchives: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of archives. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListArchivesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importVideo: {
        parameters: {
            query?: {
                /** @description Import under a new id. */
                new?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/vnd.ipld.car": string;
            };
        };
        responses: {
            /** @description The video, whether its keys are complete, and what was left out. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Imported"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getArchive: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                /** @description The id of its upload. */
                archive: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An uploaded archive. It is listed until its creator deletes the upload or it expires. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Archive"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importArchive: {
        parameters: {
            query?: {
                /** @description Give the imported video a new id. */
                new?: boolean;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The id of its upload. */
                archive: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The import is running. Get the archive to follow it. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Archive"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getRecipient: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The key of this origin. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GetRecipientResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listAudit: {
        parameters: {
            query?: {
                video?: string;
                action?: string;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
                /** @description Only lines that name this wallet. Needs sessions:read. */
                wallet?: components["schemas"]["Address"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of audit lines. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListAuditResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listCaptions: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The text tracks of a video. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListCaptionsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addCaptions: {
        parameters: {
            query?: {
                /** @description Such as en or pt-BR. */
                language?: string;
                /** @description Name that viewers see. */
                label?: string;
                /** @description Encoding of a file that is not Unicode, such as windows-1250. By default one that is usual for the language. */
                encoding?: string;
                /** @description Frames a second, for times in frames. By default the file's, or else the video's. */
                frame_rate?: number;
                /** @description Added to all times, such as -1h or 2.5s. By default a timeline that starts at a full hour is moved to 0. */
                shift?: string;
            };
            header?: {
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        /** @description A file in WebVTT, SubRip or another common format. */
        requestBody: {
            content: {
                "text/vtt": string;
                "application/x-subrip": string;
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description The text track. Viewers get it a moment later. */
            201: {
                headers: {
                    /** @description URL of the captions */
                    Location?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Captions"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readCaptions: {
        parameters: {
            query?: {
                /** @description Such as en or pt-BR. */
                language?: string;
                /** @description Encoding of a file that is not Unicode, such as windows-1250. By default one that is usual for the language. */
                encoding?: string;
                /** @description Frames a second, for times in frames. By default the file's, or else the video's. */
                frame_rate?: number;
                /** @description Added to all times, such as -1h or 2.5s. By default a timeline that starts at a full hour is moved to 0. */
                shift?: string;
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        /** @description A file in WebVTT, SubRip or another common format. */
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description How a file of captions was read. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CaptionsReport"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getCaptions: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
                captions: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A WebVTT file. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/vtt": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setCaptions: {
        parameters: {
            query?: {
                /** @description Such as en or pt-BR. */
                language?: string;
                /** @description Name that viewers see. */
                label?: string;
                /** @description Encoding of a file that is not Unicode, such as windows-1250. By default one that is usual for the language. */
                encoding?: string;
                /** @description Frames a second, for times in frames. By default the file's, or else the video's. */
                frame_rate?: number;
                /** @description Added to all times, such as -1h or 2.5s. By default a timeline that starts at a full hour is moved to 0. */
                shift?: string;
                /** @description Confirms that the captions fit the video's new file, which clears needs_review. */
                reviewed?: boolean;
            };
            header?: {
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
                captions: string;
            };
            cookie?: never;
        };
        /** @description A file in WebVTT, SubRip or another common format. */
        requestBody?: {
            content: {
                "text/vtt": string;
                "application/x-subrip": string;
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description A text track of a video. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Captions"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeCaptions: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
                captions: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getTranscription: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The generation of a video's captions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Transcription"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    startTranscription: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StartTranscriptionRequest"];
            };
        };
        responses: {
            /** @description The request is stored. Get it to follow it. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Transcription"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    cancelTranscription: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getTranscriptionSettings: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Whether and where captions are generated. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TranscriptionSettings"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setTranscriptionSettings: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetTranscriptionSettingsRequest"];
            };
        };
        responses: {
            /** @description Whether and where captions are generated. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TranscriptionSettings"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getCards: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How selling by card is doing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Cards"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    connectCards: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ConnectCardsRequest"];
            };
        };
        responses: {
            /** @description How selling by card is doing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Cards"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    disconnectCards: {
        parameters: {
            query?: {
                /** @description Disconnect even though members are paying. */
                force?: boolean;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    updateCards: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CardOptionChanges"];
            };
        };
        responses: {
            /** @description How selling by card is doing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Cards"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listCardSales: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All sales, newest first. With a live key, the figures leave out test orders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListCardSalesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sellByCard: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SellByCardRequest"];
            };
        };
        responses: {
            /** @description A price of a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CardSale"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    endCardSale: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
                sale: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    listCardOrders: {
        parameters: {
            query?: {
                /** @description Only those of this collection. */
                pass?: components["schemas"]["Address"];
                state?: components["schemas"]["CardOrderState"];
                token_id?: string;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
                /** @description Only those that need attention. */
                attention?: boolean;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListCardOrdersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    refundCardOrder: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                order: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An order that was paid by card. Its buyer is in the claim link with its token id. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CardOrder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    settleCardOrder: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                order: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An order that was paid by card. Its buyer is in the claim link with its token id. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CardOrder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stopRenewingCardOrder: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                order: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An order that was paid by card. Its buyer is in the claim link with its token id. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CardOrder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    stopRenewals: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How many memberships are being stopped. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StopRenewalsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    dismissCardOrder: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                order: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An order that was paid by card. Its buyer is in the claim link with its token id. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CardOrder"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listChains: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of chains. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListChainsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readChapters: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        /** @description Up to 1 MiB: lines such as "1:30 The first knot", alone or in a description; CSV; WebVTT; or another common format. */
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description The chapters that were found, and what was left out or changed. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChapterList"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setChapters: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        /** @description As for ReadChapters. An empty file removes all chapters. */
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description The chapters that were saved, and what was left out or changed. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChapterList"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getChecks: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All checks of this origin. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteChecks"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    retryChecks: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getAlerts: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Who is emailed when a check fails. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Alerts"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setAlerts: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetAlertsRequest"];
            };
        };
        responses: {
            /** @description Who is emailed when a check fails. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Alerts"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    testAlerts: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Who is emailed when a check fails. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Alerts"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listClaimLinks: {
        parameters: {
            query?: {
                /** @description A token id, the start of a wallet, or a part of a name, an email address or an order id. */
                q?: string;
                state?: "open" | "ended" | "claiming" | "claimed" | "failed" | "cancelling" | "cancelled" | "kept";
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
                mail_state?: "waiting" | "sent" | "refused" | "skipped";
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListClaimLinksResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createClaimLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateClaimLinkRequest"];
            };
        };
        responses: {
            /** @description An order, and what became of it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClaimLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    importClaimLinks: {
        parameters: {
            query?: {
                /** @description The heading or number of the ids, each of which then gets a link. The default is order numbers, else email addresses, else names, with one link for each buyer. */
                column?: string;
                /** @description Only read the list. */
                dry_run?: boolean;
                /** @description Only rows with one of these products. A text that is no product's whole name matches a part of it. */
                product?: string[];
                /** @description Statuses whose rows get a link although they do not mean paid. */
                include?: string[];
                /** @description Statuses whose rows get no link. */
                exclude?: string[];
                /** @description A link for each item that somebody has bought, instead of one for each buyer. */
                every_item?: boolean;
                /** @description Also extend the passes that the buyers have claimed: until their `paid_until`, or else by the time of the collection, at most once in 24 hours. */
                renew?: boolean;
                /** @description Send each unused link to its address, unless it was sent before. */
                mail?: boolean;
                /** @description How long each new pass is valid once it is claimed, unless its row has a `paid_until`. The default is the time of the collection. */
                lasts_seconds?: number;
                /** @description With email, each unused link that has an address is claimed at once, for its account. */
                deliver?: "link" | "email";
                /** @description Of the emails, as for a single link. */
                language?: string;
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        /** @description One person on each line, or a table. Up to 4 MiB and 10,000 entries. */
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description What was read, and the links. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportClaimLinksResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    cancelClaimLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CancelClaimLinkRequest"];
            };
        };
        responses: {
            /** @description An order, and what became of it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClaimLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    replaceClaimLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReplaceClaimLinkRequest"];
            };
        };
        responses: {
            /** @description An order, and what became of it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClaimLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    mailClaimLink: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MailClaimLinkRequest"];
            };
        };
        responses: {
            /** @description An order, and what became of it. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClaimLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    reissueClaimLinks: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReissueClaimLinksRequest"];
            };
        };
        responses: {
            /** @description What was reissued. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReissueClaimLinksResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    eraseClaimLink: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EraseClaimLinkRequest"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    setRecovery: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetRecoveryRequest"];
            };
        };
        responses: {
            /** @description A contract with passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassCollection"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setEmailLogin: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetEmailLoginRequest"];
            };
        };
        responses: {
            /** @description A contract with passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassCollection"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listNodeInvitations: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of invitations. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListNodeInvitationsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    inviteNode: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InviteNodeRequest"];
            };
        };
        responses: {
            /** @description The invitation with its code. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NodeInvitation"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    revokeNodeInvitation: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Id of the invitation. */
                invitation: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An invitation for a machine to join the cluster. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["NodeInvitation"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    rotateGossipKey: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["RotateGossipKeyRequest"];
            };
        };
        responses: {
            /** @description The state of a rotation. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["KeyRotation"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    explainDNS: {
        parameters: {
            query: {
                /** @description IP address of the client. */
                client: string;
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description All edges for a client, the best first, and what each DNS server answers. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Steering"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listContracts: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of contracts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListContractsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    lookUpContract: {
        parameters: {
            query?: {
                /** @description Address, link or name. Required without contract. */
                q?: string;
                /** @description Only look on this chain. */
                chain?: number;
                fields?: components["schemas"]["Fields"];
                /** @description Instead of q: addresses of contracts on chain. The answer has their names, but no holders and no index state. */
                contract?: components["schemas"]["Address"][];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What was found, or why nothing was. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LookUpContractResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listHolders: {
        parameters: {
            query: {
                chain: number;
                /** @description Only this token. */
                token_id?: string;
                /** @description At this block. The default is the latest indexed block. */
                block?: number;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of holders. It may be short although more pages follow. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListHoldersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listHolderHistory: {
        parameters: {
            query: {
                chain: number;
                /** @description At this block. The default is the latest indexed block. */
                block?: number;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
                wallet: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of transfers. It may be short although more pages follow. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListHolderHistoryResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listTransfers: {
        parameters: {
            query: {
                chain: number;
                /** @description At this block. The default is the latest indexed block. */
                block?: number;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of transfers. It may be short although more pages follow. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListTransfersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listTokens: {
        parameters: {
            query: {
                chain: number;
                contract: components["schemas"]["Address"];
                /** @description Only tokens of this wallet. */
                owner?: components["schemas"]["Address"];
                /** @description At this block. The default is the latest indexed block. */
                block?: number;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of tokens. It may be short although more pages follow. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListTokensResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listTokenHistory: {
        parameters: {
            query: {
                chain: number;
                contract: components["schemas"]["Address"];
                /** @description At this block. The default is the latest indexed block. */
                block?: number;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                /** @description Token id, in decimal. */
                token: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of transfers. It may be short although more pages follow. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListTokenHistoryResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listCustomers: {
        parameters: {
            query?: {
                /** @description Words of a name, an email address or an order id, a token id, or the start of a wallet. */
                q?: string;
                /** @description Only customers of this contract. */
                pass?: components["schemas"]["Address"];
                /** @description Only those with a pass in this state. A pass that is over does not count if they have a better one of its contract. */
                state?: components["schemas"]["CustomerState"];
                /** @description Only those who have watched any video, or have not. */
                watched?: "yes" | "no";
                /** @description The default is name. With recent, the last order, gift or viewing counts. With end, the next end comes first. */
                order?: "name" | "recent" | "end";
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
                /** @description Only those with a pass that has this mark. */
                payment?: components["schemas"]["CustomerPayment"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of customers. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListCustomersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getCustomer: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                /** @description An id or a wallet. */
                customer: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A person and their passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Customer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    exportCustomers: {
        parameters: {
            query?: {
                /** @description These five are as in ListCustomers. */
                q?: string;
                pass?: components["schemas"]["Address"];
                state?: components["schemas"]["CustomerState"];
                watched?: "yes" | "no";
                order?: "name" | "recent" | "end";
                /** @description Without it, the answer is 503 if the list is not complete. */
                partial?: boolean;
                /** @description As in ListCustomers. */
                payment?: components["schemas"]["CustomerPayment"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /**
             * @description Message that represents an arbitrary HTTP body. It should only be used for payload formats that can't be represented as JSON, such as raw binary or an HTML page.
             *
             *     This message can be used both in streaming and non-streaming API methods in the request as well as the response.
             *
             *     It can be used as a top-level request field, which is convenient if one wants to extract parameters from either the URL or HTTP template into the request fields and also want access to the raw HTTP body.
             *
             *     Example:
             *
             *     message GetResourceRequest { // A unique request id. string request_id = 1;
             *
             *     // The raw HTTP body is bound to this field. google.api.HttpBody http_body = 2; }
             *
             *     service ResourceService { rpc GetResource(GetResourceRequest) returns (google.api.HttpBody); rpc UpdateResource(google.api.HttpBody) returns (google.protobuf.Empty); }
             *
             *     Example with streaming methods:
             *
             *     service CaldavService { rpc GetCalendar(stream google.api.HttpBody) returns (stream google.api.HttpBody); rpc UpdateCalendar(stream google.api.HttpBody) returns (stream google.api.HttpBody); }
             *
             *     Use of this type only changes how the request and response bodies are handled, all other features will continue to work unchanged.
             */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/csv": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    signOutCustomer: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                customer: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What a sign-out has ended. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SignOutCustomerResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getEarnings: {
        parameters: {
            query?: {
                /** @description The first month, such as 2026-01. The default is that of the first payment. */
                from?: string;
                /** @description The last month. The default is the present one. */
                to?: string;
                /** @description With csv, the answer is that of ExportEarnings. Not over gRPC. */
                format?: "json" | "csv";
                /** @description Only with csv. */
                by?: "month" | "payment";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The earnings of a period. With a live key, payments with test cards are left out. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Earnings"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    exportEarnings: {
        parameters: {
            query?: {
                /** @description These two are as in GetEarnings. */
                from?: string;
                to?: string;
                /** @description A line for each month and currency, which is the default, or for each payment, refund and dispute. */
                by?: "month" | "payment";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /**
             * @description Message that represents an arbitrary HTTP body. It should only be used for payload formats that can't be represented as JSON, such as raw binary or an HTML page.
             *
             *     This message can be used both in streaming and non-streaming API methods in the request as well as the response.
             *
             *     It can be used as a top-level request field, which is convenient if one wants to extract parameters from either the URL or HTTP template into the request fields and also want access to the raw HTTP body.
             *
             *     Example:
             *
             *     message GetResourceRequest { // A unique request id. string request_id = 1;
             *
             *     // The raw HTTP body is bound to this field. google.api.HttpBody http_body = 2; }
             *
             *     service ResourceService { rpc GetResource(GetResourceRequest) returns (google.api.HttpBody); rpc UpdateResource(google.api.HttpBody) returns (google.protobuf.Empty); }
             *
             *     Example with streaming methods:
             *
             *     service CaldavService { rpc GetCalendar(stream google.api.HttpBody) returns (stream google.api.HttpBody); rpc UpdateCalendar(stream google.api.HttpBody) returns (stream google.api.HttpBody); }
             *
             *     Use of this type only changes how the request and response bodies are handled, all other features will continue to work unchanged.
             */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/csv": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listEvents: {
        parameters: {
            query?: {
                /** @description One or more types, separated by commas. */
                type?: string;
                /** @description Only events of this video. */
                video?: string;
                /** @description Only events of this wallet. */
                wallet?: string;
                /** @description A time, or the id of an event: only newer events. */
                since?: string;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: {
                /** @description for a stream: the last event that the client has */
                "Last-Event-ID"?: string;
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of events. With `Accept: text/event-stream`, the events as they happen: each with its `id`, and `ping` in between. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListEventsResponse"];
                    "text/event-stream": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    eraseEvents: {
        parameters: {
            query: {
                wallet: components["schemas"]["Address"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What was erased. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EraseEventsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getGate: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The rule for who may watch a video: public alone, or exactly one of any, all, erc721, erc1155, erc20, erc4907_user, erc5643 and allow, with settings. Unknown keys are refused. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Gate"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    putGate: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Gate"];
            };
        };
        responses: {
            /** @description The rule for who may watch a video: public alone, or exactly one of any, all, erc721, erc1155, erc20, erc4907_user, erc5643 and allow, with settings. Unknown keys are refused. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Gate"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    explainGate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ExplainGateRequest"];
            };
        };
        responses: {
            /** @description Why a wallet may or may not watch. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Explanation"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    decideGateForMany: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DecideGateRequest"];
            };
        };
        responses: {
            /** @description A verdict for each wallet, in the same order, and the blocks at which all were read. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DecideGateResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    estimateGate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EstimateGateRequest"];
            };
        };
        responses: {
            /** @description An estimate for each wallet, in the same order, and the blocks at which they hold. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EstimateGateResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    countGate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CountGateRequest"];
            };
        };
        responses: {
            /** @description The number of wallets, and the blocks at which it holds. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CountGateResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    compareGate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CompareGateRequest"];
            };
        };
        responses: {
            /** @description How many videos more people could watch. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CompareGateResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    countLoss: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CountLossRequest"];
            };
        };
        responses: {
            /** @description What a change would take away. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CountLossResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    describeGate: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DescribeGateRequest"];
            };
        };
        responses: {
            /** @description A gate in words, with the names of the contracts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DescribeGateResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listGrants: {
        parameters: {
            query?: {
                /** @description Only what this actor made, itself or through its keys: member:ID, key:ID or admin. An unknown one is not found. */
                created_by?: string;
                /** @description Only these kinds, separated by commas. */
                kind?: string;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of grants, sorted by kind and id. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListGrantsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    endGrant: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                kind: string;
                /** @description Id of the grant. */
                grant: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The grant no longer works. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    confirmGrant: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description sale, royalty, offer_link or stripe_account. */
                kind: string;
                /** @description Id of the grant. */
                grant: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The grant is now the caller's. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    adoptGrant: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description key, webhook or alert_address. */
                kind: string;
                /** @description Id of the grant. */
                grant: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An adopted grant. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AdoptGrantResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    revokeGrants: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RevokeGrantsRequest"];
            };
        };
        responses: {
            /** @description What was ended. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RevokeGrantsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listKeys: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of keys. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListKeysResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createKey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateKeyRequest"];
            };
        };
        responses: {
            /** @description The key with its secret. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Key"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    endKey: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                key: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The key no longer works. */
            204: {
                headers: {
                    /** @description URL of the list of what remains */
                    Link?: string;
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    listNodes: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of nodes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListNodesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getNode: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                /** @description Name of the node. */
                node: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A node of the cluster. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Node"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeNode: {
        parameters: {
            query?: {
                /** @description Refuse certificates of this name even if this origin has never seen such a node. */
                force?: boolean;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Name of the node. */
                node: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How far the removal of a node is. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Removal"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    drainNode: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Name of the node. */
                node: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A node of the cluster. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Node"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    undrainNode: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Name of the node. */
                node: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A node of the cluster. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Node"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setNodeWeight: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Name of the node. */
                node: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetNodeWeightRequest"];
            };
        };
        responses: {
            /** @description A node of the cluster. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Node"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    replaceCertificate: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Name of the node. */
                node: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A node of the cluster. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Node"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listPasses: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of collections. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListPassesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createPasses: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreatePassesRequest"];
            };
        };
        responses: {
            /** @description The collection. Its address is known at once; the contract follows. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassCollection"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    adoptPasses: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AdoptPassesRequest"];
            };
        };
        responses: {
            /** @description A contract with passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassCollection"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    retryPasses: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The collection. Its state shows how far the deployment is. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassCollection"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    givePasses: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GivePassesRequest"];
            };
        };
        responses: {
            /** @description How many passes are on their way. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GivePassesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    givenPasses: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListGivenPassesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getPass: {
        parameters: {
            query?: {
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A pass and its videos. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassDetails"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setPassProfile: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetPassProfileRequest"];
            };
        };
        responses: {
            /** @description A contract with passes. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassCollection"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getPassPicture: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A JPEG. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    setPassPicture: {
        parameters: {
            query?: {
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        /** @description In JPEG, PNG, WebP or GIF, with the limits of a poster. */
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    removePassPicture: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    listPassHolders: {
        parameters: {
            query?: {
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
                /** @description A token id, the start of a wallet, or a part of a name or an order id. */
                q?: string;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListPassHoldersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    renewPass: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RenewPassRequest"];
            };
        };
        responses: {
            /** @description The renewal is on its way. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RenewPassResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    takeBackPass: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TakeBackPassRequest"];
            };
        };
        responses: {
            /** @description The pass is being taken back. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TakeBackPassResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getWalletNames: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GetWalletNamesRequest"];
            };
        };
        responses: {
            /** @description The names of those wallets that have one. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GetWalletNamesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setWalletNames: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetWalletNamesRequest"];
            };
        };
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    listPassSales: {
        parameters: {
            query?: {
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Up to 64 sales. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListPassSalesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sellPasses: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SellPassesRequest"];
            };
        };
        responses: {
            /** @description A sale, as its creator follows it. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PassSale"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    offerPassSale: {
        parameters: {
            query?: {
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
                sale: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How many videos got the offer. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OfferPassSaleResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    endPassSale: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                contract: components["schemas"]["Address"];
                sale: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The sale is being ended. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EndPassSaleResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listPasskeys: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of passkeys, the oldest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListPasskeysResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    addPasskey: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddPasskeyRequest"];
            };
        };
        responses: {
            /** @description A member's passkey. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Passkey"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removePasskey: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                passkey: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The passkey and its sessions have ended. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    recoverMember: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                member: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RecoverMemberRequest"];
            };
        };
        responses: {
            /** @description A link that lets a member create a passkey. It works once, within a day, and replaces their earlier ones. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getPayments: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How the operator's payments are doing. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Payments"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    whoami: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Who makes a request. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listMembers: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of members. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListMembersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeMember: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                member: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The member is signed out everywhere. */
            204: {
                headers: {
                    /** @description URL of the list of what remains */
                    Link?: string;
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    updateMember: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                member: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MemberChanges"];
            };
        };
        responses: {
            /** @description Somebody who signs in with a wallet, a passkey or single sign-on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listInvitations: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of invitations. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListInvitationsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateInvitationRequest"];
            };
        };
        responses: {
            /** @description The invitation with its URL. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    revokeInvitation: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                invitation: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The invitation no longer works. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    createLoginLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["CreateLoginLinkRequest"];
            };
        };
        responses: {
            /** @description A link that signs in. It works once. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LoginLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getPoster: {
        parameters: {
            query?: {
                /** @description The video's version: lets browsers keep the poster for a week. */
                version?: number;
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The poster. For a gated video without a chosen poster it is blurred and shows only colours. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setPoster: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        /** @description A picture in JPEG, PNG, WebP or GIF. Or {"at_seconds": 12.5} as application/json, for the frame at that time; the video must then be packaged. */
        requestBody: {
            content: {
                "image/jpeg": string;
                "image/png": string;
                "image/webp": string;
                "application/json": {
                    /** @description time of the frame; the video must be packaged */
                    at_seconds: number;
                };
            };
        };
        responses: {
            /** @description The poster is set. Pictures may have up to 16 MiB. They are scaled down to 1280 × 720 and encoded again. Transparent parts get a plain background; of an animation, the first frame is used. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    resetPoster: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getFrame: {
        parameters: {
            query: {
                /** @description Seconds from the start of the video. */
                at_seconds: number;
                /** @description The video's version: lets browsers keep the frame for a week. */
                version?: number;
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A JPEG of at most 1280 × 720. It is not blurred, even for a gated video. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    listReleases: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of nodes with their releases. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListReleasesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listRollouts: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of rollouts. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListRolloutsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    startRollout: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["StartRolloutRequest"];
            };
        };
        responses: {
            /** @description The upgrade of all nodes to one release. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Rollout"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getRollout: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                /** @description Id of the rollout, or latest. */
                rollout: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The upgrade of all nodes to one release. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Rollout"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    undoRollout: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Id of the rollout, or latest. */
                rollout: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The upgrade of all nodes to one release. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Rollout"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    commitRollout: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description Id of the rollout, or latest. */
                rollout: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The upgrade of all nodes to one release. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Rollout"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getOffer: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Where refused viewers get a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    putOffer: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Offer"];
            };
        };
        responses: {
            /** @description Where refused viewers get a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deleteOffer: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    prepareSale: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PrepareSaleRequest"];
            };
        };
        responses: {
            /** @description Where a sale will be, and how to make it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PreparedSale"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSale: {
        parameters: {
            query: {
                chain: number;
                /** @description Also tell whether this wallet can get a pass. */
                wallet?: components["schemas"]["Address"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A sale of passes, with the transactions that end it and collect its money. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sale"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listSeries: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of series. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListSeriesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createSeries: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateSeriesRequest"];
            };
        };
        responses: {
            /** @description Videos that belong together. */
            201: {
                headers: {
                    /** @description URL of the series */
                    Location?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Series"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSeries: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                series: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Videos that belong together. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Series"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deleteSeries: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                series: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    changeSeries: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                series: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SeriesChanges"];
            };
        };
        responses: {
            /** @description Videos that belong together. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Series"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSetup: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setChain: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description The chain id, such as "8453". */
                chain: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetChainRequest"];
            };
        };
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeChain: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                /** @description The chain id, such as "8453". */
                chain: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setMailServer: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetMailServerRequest"];
            };
        };
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeMailServer: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setBackupBucket: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetBackupBucketRequest"];
            };
        };
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeBackupBucket: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    declineBackups: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What this origin needs from others. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SiteSetup"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listShows: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListShowsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createShow: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateShowRequest"];
            };
        };
        responses: {
            /** @description A live show. */
            201: {
                headers: {
                    /** @description URL of the show */
                    Location?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getShow: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A live show. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    changeShow: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShowChanges"];
            };
        };
        responses: {
            /** @description A live show. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    startShow: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["StartShowRequest"];
            };
        };
        responses: {
            /** @description A live show. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    resetStreamKey: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["ResetStreamKeyRequest"];
            };
        };
        responses: {
            /** @description A live show. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    endShow: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["EndShowRequest"];
            };
        };
        responses: {
            /** @description A live show. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    transcodeShow: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["TranscodeShowRequest"];
            };
        };
        responses: {
            /** @description A live show. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Show"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getVideoSites: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The websites whose pages may show a video. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["VideoSites"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    putVideoSites: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetVideoSitesRequest"];
            };
        };
        responses: {
            /** @description The websites whose pages may show a video. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["VideoSites"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSites: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The websites whose pages may show all videos. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sites"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    putSites: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetSitesRequest"];
            };
        };
        responses: {
            /** @description The websites whose pages may show all videos. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sites"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSite: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The brand on the pages that customers see. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Site"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    updateSite: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SiteChanges"];
            };
        };
        responses: {
            /** @description The brand on the pages that customers see. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Site"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    previewEmail: {
        parameters: {
            query?: {
                /** @description The default is origin.mail_language. */
                language?: "en" | "de" | "es" | "fr" | "ja" | "pt" | "zh";
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                /** @description One of purchase, membership and link. */
                email: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An email as a customer would get it. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EmailPreview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    setLogo: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path?: never;
            cookie?: never;
        };
        /** @description In PNG, JPEG, WebP or SVG, of up to 256 KiB. */
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description The brand on the pages that customers see. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Site"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    removeLogo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getSeriesOffer: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                series: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Where refused viewers get a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    updateSeriesOffer: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                series: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OfferChanges"];
            };
        };
        responses: {
            /** @description Where refused viewers get a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getPassOffer: {
        parameters: {
            query?: {
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Where refused viewers get a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    updatePassOffer: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
                /** @description Only needed for a contract that was not made here. */
                chain?: number;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                contract: components["schemas"]["Address"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OfferChanges"];
            };
        };
        responses: {
            /** @description Where refused viewers get a pass. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Offer"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSitePasskeys: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Who depends on the site's domain. A pass counts as live if its expiry cannot be read. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SitePasskeys"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listStrandedOrders: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of stranded orders. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListStrandedOrdersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    mailStrandedOrders: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What was queued. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MailStrandedOrdersResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createTrace: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateTraceRequest"];
            };
        };
        responses: {
            /** @description The search for the source of one copy. The copy is deleted when it ends. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Trace"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sendTraceCopy: {
        parameters: {
            query?: {
                /** @description Where the piece begins in the copy: at most received_bytes. */
                offset?: number;
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
                trace: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "*/*"?: never;
            };
        };
        responses: {
            /** @description The search for the source of one copy. The copy is deleted when it ends. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Trace"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getTrace: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
                trace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The search for the source of one copy. The copy is deleted when it ends. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Trace"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deleteTrace: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
                trace: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    formats: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file formats, the most common first, and the limits. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListFormatsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    fetchUpload: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FetchUploadRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createUploadLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateUploadLinkRequest"];
            };
        };
        responses: {
            /** @description A link for one upload. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UploadLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listVideos: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                state?: components["schemas"]["VideoState"];
                /** @description Words of the title or the description, or how they begin. Accents and case do not matter. If no video has the words, one typo in each is forgiven. */
                q?: string;
                series?: string;
                external_id?: string;
                /** @description The default is newest. With q, videos with all words in the title come first. */
                order?: "newest" | "oldest" | "title" | "updated";
                fields?: components["schemas"]["Fields"];
                /** @description Adds the plays of so many days, including today. It needs sessions:read. */
                plays_days?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of videos, without manifests. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListVideosResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createVideo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateVideoRequest"];
            };
        };
        responses: {
            /** @description The video is created. */
            201: {
                headers: {
                    /** @description URL of the video */
                    Location?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    changeVideos: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BatchUpdateVideosRequest"];
            };
        };
        responses: {
            /** @description What became of each video. Those without a problem are changed. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BatchUpdateVideosResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getVideo: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deleteVideo: {
        parameters: {
            query?: {
                /** @description Delete the video and all its content now, also if it is in the trash. This cannot be undone. */
                permanently?: boolean;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    renameVideo: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["VideoChanges"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    restoreVideo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["RestoreVideoRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listTrash: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of the trash. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListTrashResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    emptyTrash: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    publishVideo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["PublishVideoRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    unpublishVideo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["UnpublishVideoRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    replaceFile: {
        parameters: {
            query?: {
                /** @description Whether the old file is kept for tracing. By default, a traced file is, if the video has room. Otherwise its copies can be traced for a day. */
                keep_previous?: boolean;
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Where to upload the new file. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReplaceFileResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    dropPreviousFiles: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["DropPreviousFilesRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listEarlierFiles: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The earlier files of a video, at most 8. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListEarlierFilesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    undoFileChange: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["UndoFileChangeRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    keepFile: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["KeepFileRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    releaseFile: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReleaseFileRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    trimVideo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TrimVideoRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    clipVideo: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ClipVideoRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    makeTrailer: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
                /** @description The `ETag` of an earlier answer about this record. The write fails with 412 if it would replace something that has changed since, or if its times refer to another file. */
                "If-Match"?: components["parameters"]["IfMatch"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MakeTrailerRequest"];
            };
        };
        responses: {
            /** @description A video, from its upload on. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Video"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getProgress: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How far a video is. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Progress"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listJobs: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of jobs. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListJobsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    startPreview: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StartPreviewRequest"];
            };
        };
        responses: {
            /** @description The link to a preview. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Preview"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    prepareViewerLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PrepareViewerLinkRequest"];
            };
        };
        responses: {
            /** @description The message to sign. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PrepareViewerLinkResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listViewerLinks: {
        parameters: {
            query?: {
                /** @description Only those of this viewer. */
                external_id?: string;
                /** @description Only those of this site. */
                site?: string;
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of links. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListViewerLinksResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    linkViewer: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LinkViewerRequest"];
            };
        };
        responses: {
            /** @description A wallet that a viewer has linked. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ViewerLink"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    endViewerLink: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                link: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The link has ended on every edge. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    openViewerSession: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OpenViewerSessionRequest"];
            };
        };
        responses: {
            /** @description A session that a viewer's player can use. */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ViewerSession"];
                };
            };
            /** @description The gate refuses the viewer: `rule` and `satisfy` say why. The `type` ends in `not-linked` if the viewer must link a wallet first. */
            403: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/problem+json": components["schemas"]["Problem"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listSessions: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of sessions. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListSessionsResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getActivity: {
        parameters: {
            query?: {
                /** @description Only this video. */
                video?: string;
                hours?: number;
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Who watches now, and what was decided. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Activity"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getStatistics: {
        parameters: {
            query?: {
                days?: number;
                fields?: components["schemas"]["Fields"];
                /** @description The first day, such as 2027-01-01, in place of days. At most 400 days ago. */
                from?: string;
                /** @description The last day. The default is today. */
                to?: string;
            };
            header?: never;
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How a video was watched. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Statistics"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    eraseStatistics: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                video: components["schemas"]["VideoID"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getAnalytics: {
        parameters: {
            query?: {
                /** @description Only this video. */
                video?: string;
                /** @description The last days, including today. */
                days?: number;
                /** @description The first day, such as 2027-01-01, in place of days. At most 400 days ago. */
                from?: string;
                /** @description The last day. The default is today. */
                to?: string;
                /** @description How videos are ranked. The default is watch_time. */
                order?: "watch_time" | "plays";
                /** @description How many videos to list. */
                top?: number;
                fields?: components["schemas"]["Fields"];
                /** @description Fills only this table and the totals. The default is all tables. */
                by?: "day" | "region" | "device" | "video" | "access";
                /** @description With csv, the answer is that of ExportAnalytics. Generated clients call that instead. */
                format?: "json" | "csv";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How much was watched in a period. Plays and watch time of each breakdown add up to the totals; viewers do not. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Analytics"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    exportAnalytics: {
        parameters: {
            query?: {
                /** @description Only this video. */
                video?: string;
                /** @description The last days, including today. */
                days?: number;
                /** @description The first day, such as 2027-01-01, in place of days. At most 400 days ago. */
                from?: string;
                /** @description The last day. The default is today. */
                to?: string;
                /** @description How videos are ranked. The default is watch_time. */
                order?: "watch_time" | "plays";
                /** @description What each line is. The default is day. */
                by?: "day" | "region" | "device" | "video" | "access";
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /**
             * @description Message that represents an arbitrary HTTP body. It should only be used for payload formats that can't be represented as JSON, such as raw binary or an HTML page.
             *
             *     This message can be used both in streaming and non-streaming API methods in the request as well as the response.
             *
             *     It can be used as a top-level request field, which is convenient if one wants to extract parameters from either the URL or HTTP template into the request fields and also want access to the raw HTTP body.
             *
             *     Example:
             *
             *     message GetResourceRequest { // A unique request id. string request_id = 1;
             *
             *     // The raw HTTP body is bound to this field. google.api.HttpBody http_body = 2; }
             *
             *     service ResourceService { rpc GetResource(GetResourceRequest) returns (google.api.HttpBody); rpc UpdateResource(google.api.HttpBody) returns (google.protobuf.Empty); }
             *
             *     Example with streaming methods:
             *
             *     service CaldavService { rpc GetCalendar(stream google.api.HttpBody) returns (stream google.api.HttpBody); rpc UpdateCalendar(stream google.api.HttpBody) returns (stream google.api.HttpBody); }
             *
             *     Use of this type only changes how the request and response bodies are handled, all other features will continue to work unchanged.
             */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/csv": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readWalletList: {
        parameters: {
            query?: {
                /** @description The heading of the column with the wallets, its number from 1, or `all`. Needed if rows have several addresses. */
                column?: string;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** @description An address on each line, or a table. In UTF-8, UTF-16 with a byte order mark, or Windows-1252. */
        requestBody: {
            content: {
                "text/csv": string;
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description The wallets of a list, and what was left out. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReadWalletListResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listWebhooks: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of webhooks. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListWebhooksResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createWebhook: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CreateWebhookRequest"];
            };
        };
        responses: {
            /** @description The webhook, with the secret for its signatures, which cannot be read again. */
            201: {
                headers: {
                    /** @description URL of the webhook */
                    Location?: string;
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getWebhook: {
        parameters: {
            query?: {
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                webhook: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A server that gets events. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    deleteWebhook: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                webhook: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Done. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    updateWebhook: {
        parameters: {
            query?: {
                update_mask?: components["schemas"]["UpdateMask"];
            };
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                webhook: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookChanges"];
            };
        };
        responses: {
            /** @description A server that gets events. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    rotateWebhookSecret: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                webhook: string;
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RotateWebhookSecretRequest"];
            };
        };
        responses: {
            /** @description The webhook with its new secret. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    testWebhook: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                webhook: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An event that was sent to a webhook. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Delivery"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    listDeliveries: {
        parameters: {
            query?: {
                page_size?: components["schemas"]["PageSize"];
                page_token?: components["schemas"]["PageToken"];
                fields?: components["schemas"]["Fields"];
            };
            header?: never;
            path: {
                webhook: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of deliveries. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ListDeliveriesResponse"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    resendDelivery: {
        parameters: {
            query?: never;
            header?: {
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path: {
                webhook: string;
                /** @description Id of the event. */
                delivery: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An event that was sent to a webhook. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Delivery"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    healthz: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The process is running. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
        };
    };
    readyz: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The origin is ready. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
            /** @description The origin is not ready. The body has the reason. */
            503: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
        };
    };
    openapi: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description This document. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, unknown>;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    clientPackage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The package @streamgate/client. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/gzip": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    studioPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    studioFile: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Name of the file. */
                file: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/javascript": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getByCID: {
        parameters: {
            query?: {
                /** @description Format of the answer. */
                format?: "raw" | "car";
            };
            header?: never;
            path: {
                /** @description A CID. */
                cid: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A block or a CAR. Verify it against the CID. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.ipld.raw": string;
                    "application/vnd.ipld.car": string;
                };
            };
            /** @description The content is unknown or belongs to no published video, or the gateway is off. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    getByCIDAndPath: {
        parameters: {
            query?: {
                /** @description Format of the answer. */
                format?: "raw" | "car";
            };
            header?: never;
            path: {
                /** @description A CID. */
                cid: string;
                /** @description Path in the folder. */
                path: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A block or a CAR. Verify it against the CID. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.ipld.raw": string;
                    "application/vnd.ipld.car": string;
                };
            };
            /** @description The content is unknown or belongs to no published video, or the gateway is off. */
            404: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    checkUpload: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "multipart/form-data": {
                    /** @description size of the file in bytes; must be the first field */
                    size: number;
                } & {
                    [key: string]: string;
                };
            };
        };
        responses: {
            /** @description The result of the check. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Check"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    createUpload: {
        parameters: {
            query?: never;
            header: {
                "Tus-Resumable": components["parameters"]["TusResumable"];
                "Upload-Length": number;
                /** @description comma-separated pairs of key and base64 value: `filename`, `title`, `video` (id of an existing video; without it a new video is created); `filetype` application/vnd.ipld.car for an archive, which becomes a video with `POST /v1/archives/{archive}:import`; `fingerprint`, by which a client recognizes the file */
                "Upload-Metadata"?: string;
                /** @description `sha1` or `sha256`, a space, and the hash in base64 */
                "Upload-Checksum"?: components["parameters"]["UploadChecksum"];
                /** @description For a day, repeating a request with the same key returns the first answer. Another request with the same key is refused. */
                "Idempotency-Key"?: components["parameters"]["IdempotencyKey"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/offset+octet-stream": string;
            };
        };
        responses: {
            /** @description The upload is created. */
            201: {
                headers: {
                    /** @description URL for HEAD, PATCH and DELETE */
                    Location?: string;
                    /** @description the video that the upload belongs to */
                    "StreamGate-Video"?: string;
                    /** @description when the upload is deleted unless more bytes arrive */
                    "Upload-Expires"?: string;
                    /** @description number of bytes stored, if the request had a body */
                    "Upload-Offset"?: string;
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    uploadOptions: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The headers Tus-Version, Tus-Extension, Tus-Max-Size and Tus-Checksum-Algorithm. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    overrideUpload: {
        parameters: {
            query?: never;
            header: {
                "Tus-Resumable": components["parameters"]["TusResumable"];
                "X-HTTP-Method-Override": "PATCH" | "DELETE";
            };
            path: {
                upload: components["parameters"]["Upload"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The answer of the method in X-HTTP-Method-Override. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    terminateUpload: {
        parameters: {
            query?: never;
            header: {
                "Tus-Resumable": components["parameters"]["TusResumable"];
            };
            path: {
                upload: components["parameters"]["Upload"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Deleted. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    uploadOneOptions: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                upload: components["parameters"]["Upload"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Same as for /v1/uploads. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    getUploadOffset: {
        parameters: {
            query?: never;
            header: {
                "Tus-Resumable": components["parameters"]["TusResumable"];
            };
            path: {
                upload: components["parameters"]["Upload"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Upload-Offset bytes are stored durably. A running PATCH of this upload was ended. */
            200: {
                headers: {
                    /** @description bytes stored */
                    "Upload-Offset"?: string;
                    /** @description size of the file in bytes */
                    "Upload-Length"?: string;
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    patchUpload: {
        parameters: {
            query?: never;
            header: {
                "Tus-Resumable": components["parameters"]["TusResumable"];
                "Upload-Offset": number;
                /** @description `sha1` or `sha256`, a space, and the hash in base64 */
                "Upload-Checksum"?: components["parameters"]["UploadChecksum"];
            };
            path: {
                upload: components["parameters"]["Upload"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/offset+octet-stream": string;
            };
        };
        responses: {
            /** @description The bytes are stored durably. */
            204: {
                headers: {
                    /** @description bytes stored */
                    "Upload-Offset"?: string;
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    currentLogin: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The caller that the cookie `__Host-studio` stands for. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            /** @description Nobody is signed in. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    loginNonce: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    address: components["schemas"]["Address"];
                    chain_id: number;
                    /** @description the wallet is a contract whose owners need time to sign */
                    contract_account?: boolean;
                };
            };
        };
        responses: {
            /** @description The message (EIP-4361). */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        message?: string;
                        nonce?: string;
                        /** Format: date-time */
                        expires_at?: string;
                        /** @description only for contract accounts: send it back with the signature */
                        claim?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    checkInvitation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the code after `#invitation=` in its URL */
                    invitation: string;
                };
            };
        };
        responses: {
            /** @description The invitation works. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    loginVerify: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    message: string;
                    signature: string;
                    claim?: string;
                    /** @description the code after `#invitation=` in its URL */
                    invitation?: string;
                };
            };
        };
        responses: {
            /** @description Signed in. The answer sets the cookie `__Host-studio`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    loginByLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the code after `#login=` in the URL */
                    code: string;
                    /** @description names whoever uses the admin token in the audit log */
                    name?: string;
                };
            };
        };
        responses: {
            /** @description Signed in. The answer sets the cookie `__Host-studio`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    passkeyChallenge: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the code after `#invitation=` in the URL of an invitation or a recovery link */
                    invitation?: string;
                };
            };
        };
        responses: {
            /** @description What the page needs to ask the browser. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description in base64url */
                        challenge: string;
                        /** @description the id of the relying party */
                        domain: string;
                        /** @description the only address at which the passkeys work */
                        url: string;
                        /** @description of the person whom the invitation is for */
                        name?: string;
                        /** @description the code is that of a recovery link */
                        recovery?: boolean;
                        /** @description a member has only passkeys of an earlier domain */
                        site_moved?: boolean;
                        /** @description why the origin's name does not allow passkeys */
                        unavailable?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    loginByPasskey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the credential's `id` */
                    credential_id: string;
                    /** @description `clientDataJSON`, in base64url */
                    client_data: string;
                    /** @description in base64url */
                    authenticator_data: string;
                    /** @description in base64url */
                    signature: string;
                };
            };
        };
        responses: {
            /** @description Signed in. The answer sets the cookie `__Host-studio`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    joinByPasskey: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the code after `#invitation=` in the URL of an invitation or a recovery link */
                    invitation: string;
                    /** @description of the passkey, up to 80 characters */
                    name: string;
                    /** @description the credential's `id` */
                    credential_id: string;
                    /** @description `clientDataJSON`, in base64url */
                    client_data: string;
                    /** @description `attestationObject`, in base64url */
                    attestation: string;
                };
            };
        };
        responses: {
            /** @description Signed in. The answer sets the cookie `__Host-studio`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    ssoPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    getSSO: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What the sign-in page shows. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description what the button calls the provider */
                        name: string;
                        /** @description wallets and passkeys are refused */
                        required: boolean;
                        /** @description the only address of the studio at which it works */
                        url: string;
                    };
                };
            };
            /** @description The origin has none. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    beginSSO: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the code after `#invitation=` in the URL of an invitation or a recovery link */
                    invitation?: string;
                    /** @description link the account to the member who has signed in within 15 minutes */
                    link?: boolean;
                    /** @description have the provider ask for an account, even if it has a session */
                    prompt?: boolean;
                };
            };
        };
        responses: {
            /** @description The answer sets the cookie `__Host-studio-sso`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description where to send the browser */
                        url: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    finishSSO: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    state: string;
                    code?: string;
                    error?: string;
                    error_description?: string;
                };
            };
        };
        responses: {
            /** @description Signed in for eight hours. The answer sets the cookie `__Host-studio`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Caller"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    logout: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Signed out, also if nobody was signed in. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    watchProgress: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                video: components["parameters"]["Video"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Server-sent events: `progress` with the JSON of /progress at each change, `ping` every few seconds. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/event-stream": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    downloadVideo: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                video: components["parameters"]["Video"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The largest H.264 rendition and all sound tracks. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "video/mp4": string;
                };
            };
            /** @description The part that Range requested. */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    exportVideo: {
        parameters: {
            query?: {
                /** @description Include the content keys, sealed. */
                keys?: boolean;
                /** @description The origin that can open the keys: one of origin.key_recipients, or this origin if empty. */
                recipient?: string;
            };
            header?: never;
            path: {
                video: components["parameters"]["Video"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A CAR (version 1) with one root. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.ipld.car": string;
                };
            };
            /** @description The part that Range requested. */
            206: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    claimPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readClaim: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the fragment of the link */
                    secret: string;
                    picture?: boolean;
                    /** @description a video to list first */
                    video?: string;
                };
            };
        };
        responses: {
            /** @description The state of the link. The answer waits up to three seconds for a pass that is on its way. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Claim"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    claimPass: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the fragment of the link */
                    secret: string;
                    wallet?: string;
                    /** @description a P-256 public key in hex, instead of a wallet */
                    passkey?: string;
                    /** @description the passkey's id in base64url */
                    credential_id?: string;
                    /** @description the passkey cannot be synced */
                    device_bound?: boolean;
                    /** @description `email` for the account of the device's cookie, instead of a wallet or a passkey */
                    deliver?: string;
                };
            };
        };
        responses: {
            /** @description The state of the link. The answer waits up to three seconds for a pass that is on its way. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Claim"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    movePass: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the fragment of the link */
                    secret: string;
                    wallet?: string;
                    /** @description a recent `move_nonce` */
                    nonce: string;
                    /** @description of the passkey's account, made on this origin's page */
                    signature: string;
                    /** @description a P-256 public key in hex, instead of a wallet */
                    passkey?: string;
                    /** @description the passkey's id in base64url */
                    credential_id?: string;
                    /** @description the passkey cannot be synced */
                    device_bound?: boolean;
                    /** @description `email` for the account of the device's cookie, instead of a wallet or a passkey */
                    deliver?: string;
                };
            };
        };
        responses: {
            /** @description The state of the link. The answer waits up to three seconds for a pass that is on its way. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Claim"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readFreeOffer: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description a published or announced video that offers the sale */
                    video: string;
                    /** @description the address of a sale of free passes */
                    sale: string;
                };
            };
        };
        responses: {
            /** @description The pass. The answer is 409 if the sale is over, and 429 if today's budget for free claims is used up. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        pass_name: string;
                        /** @description a JPEG in base64 */
                        picture?: string;
                        lasts_seconds?: number;
                        passkey_domain?: string;
                        /** @description it can go to an email account */
                        email_login?: boolean;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    claimFreePass: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description a published or announced video that offers the sale */
                    video: string;
                    /** @description the address of a sale of free passes */
                    sale: string;
                    /** @description 16 to 128 random characters; a retry with the same ones gets the same link */
                    request_id: string;
                    /** @description a P-256 public key in hex */
                    passkey?: string;
                    /** @description the passkey's id in base64url */
                    credential_id?: string;
                    /** @description the passkey cannot be synced */
                    device_bound?: boolean;
                    /** @description `email` for the account of the device's cookie, instead of a wallet or a passkey */
                    deliver?: string;
                };
            };
        };
        responses: {
            /** @description The pass is on its way. Follow it with `/v1/claims:read`. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description the fragment of the pass's link */
                        secret: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    recoveryPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    passPage: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description As in the metadata of the pass. */
                page: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description To its first listed video, or else to the home page. */
            302: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    publicPassPicture: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description As in the metadata of the pass. */
                page: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The creator's JPEG, or else a plain PNG. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/*": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    buyPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readCardSale: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    sale: string;
                    /** @description the video that has led the buyer here */
                    video?: string;
                    /** @description either this or `passkey` gets the pass */
                    wallet?: string;
                    /** @description a P-256 public key in hex */
                    passkey?: string;
                    /** @description the passkey's id in base64url */
                    credential_id?: string;
                    /** @description the passkey cannot be synced */
                    device_bound?: boolean;
                    /** @description `email` for the account of the device's cookie, instead of a wallet or a passkey */
                    deliver?: string;
                    /** @description the series whose page has led the buyer here */
                    series?: string;
                };
            };
        };
        responses: {
            /** @description The pass, with all its open prices. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        pass_name: string;
                        contract: string;
                        /** @description a JPEG in base64 */
                        picture?: string;
                        prices: {
                            sale: string;
                            /** @description such as 9.50 EUR */
                            price: string;
                            /** @enum {string} */
                            every?: "month" | "year";
                            lasts_seconds?: number;
                            tax?: boolean;
                            no_resale?: boolean;
                            promotion_codes?: boolean;
                            /** @description it does not open the request's video by itself */
                            insufficient?: boolean;
                            tax_on_top?: boolean;
                            trial_days?: number;
                            pass_codes?: boolean;
                        }[];
                        /**
                         * Format: date-time
                         * @description by Stripe's clock, which decides when a member can change plans
                         */
                        now?: string;
                        sold_out?: boolean;
                        /** @description nothing can be bought right now */
                        paused?: boolean;
                        /** @description no real money is paid */
                        test?: boolean;
                        portal_url?: string;
                        passkey_domain?: string;
                        /** @description some customers have their passes on passkeys of an earlier domain */
                        site_moved?: boolean;
                        /** @description none_yet if the pass has only scheduled videos; gone if it is not on sale for lack of videos, and so has no prices */
                        videos?: string;
                        /** @description those of the request's video, or else those that open all videos of this pass */
                        plans?: components["schemas"]["OfferPlan"][];
                        /** @description the page of the request's video, on which sales on the chain are bought */
                        watch_url?: string;
                        /** @description that page may also have sales of collections that were not made here */
                        more_plans?: boolean;
                        /** @description other passes of the request's wallet or passkey that open videos of this one */
                        overlaps?: {
                            pass_name: string;
                            /** @description it is a membership that goes on being charged */
                            renews?: boolean;
                            /** @description a permanent purchase or a membership of this pass ends that one, and refunds its unused time */
                            covered?: boolean;
                            /** @description this purchase adds no video today */
                            opens_all?: boolean;
                        }[];
                        /** @description it can go to an email account */
                        email_login?: boolean;
                        /** @description the request's series or video if the pass counts for it, or else the pass's only one if anybody can find that */
                        course?: {
                            title: string;
                            /** @description its page; that of the video if its series is named but not linked from there */
                            url: string;
                            /** @description its published and announced videos */
                            count: number;
                            duration_seconds: number;
                            /** @description the address of a picture */
                            cover?: string;
                            is_series: boolean;
                            /** @description The cover is the blurred frame of a gated video. */
                            cover_blurred?: boolean;
                            /**
                             * Format: date-time
                             * @description When an announced video starts.
                             */
                            publish_at?: string;
                        };
                        /** @description the home page, if the site has one */
                        site_url?: string;
                        /** @description why the request's recipient would get no trial: needs_account or used */
                        no_trial?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    startCheckout: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    sale: string;
                    /** @description either this or `passkey` gets the pass */
                    wallet?: string;
                    /** @description a P-256 public key in hex */
                    passkey?: string;
                    /** @description the passkey's id in base64url */
                    credential_id?: string;
                    /** @description the passkey cannot be synced */
                    device_bound?: boolean;
                    /** @description the video that the buyer came from */
                    video?: string;
                    /** @description the secret of the buyer's last checkout, which is closed so that they cannot pay twice */
                    earlier?: string;
                    /** @description buy for an email account even though its address has the pass elsewhere, as after a gift */
                    another?: boolean;
                    /** @description the secret of a member's claim link, to change plans or come back. It counts only if the recipient has that pass; without a recipient, its holder gets the new one */
                    replaces?: string;
                    /** @description `email` for the account of the device's cookie, instead of a wallet or a passkey; `link` for an unused claim link */
                    deliver?: string;
                    /** @description the series that the buyer came from */
                    series?: string;
                    /** @description The secret of this browser's checkout for another plan of the same videos. It is closed, unless it is paid. */
                    alternative?: string;
                };
            };
        };
        responses: {
            /** @description The checkout. A pass is held for it for 31 minutes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description Stripe's page; missing if the earlier checkout is paid */
                        url?: string;
                        /** @description for /v1/checkouts:read */
                        secret: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readCheckout: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    secret: string;
                };
            };
        };
        responses: {
            /** @description Its state. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @enum {string} */
                        state: "unpaid" | "paid" | "fulfilled" | "unfulfilled" | "refunded" | "disputed";
                        /** @description of the pass's claim link, once the order is fulfilled, unless the creator has replaced that link */
                        link_secret?: string;
                        /** @description the payment was refunded, because the same wallet had paid for that time */
                        duplicate?: boolean;
                        /** @description the first payment, once it is made */
                        payment?: {
                            /** @description after a promotion code, such as 79 EUR or 9.50 EUR */
                            amount: string;
                            /** @enum {string} */
                            every?: "month" | "year";
                            /** @description of a membership's renewals, before any discount */
                            price?: string;
                            /**
                             * Format: date-time
                             * @description when the checkout began
                             */
                            paid_at: string;
                            /** @description tax may be added to price */
                            tax_on_top?: boolean;
                            /**
                             * Format: date-time
                             * @description the end of a free trial
                             */
                            trial_until?: string;
                        };
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    takeStripeEvent: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, unknown>;
            };
        };
        responses: {
            /** @description The order is settled soon. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    resendClaimLinks: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the buyer's address */
                    mail: string;
                };
            };
        };
        responses: {
            /** @description The request is taken. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, unknown>;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readRecovery: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the fragment of the link in the email */
                    token: string;
                };
            };
        };
        responses: {
            /** @description The passes. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        passes: {
                            pass_name: string;
                            /** @description its claim link, once it is moving */
                            url?: string;
                        }[];
                        /** @description missing if passkeys do not work here */
                        passkey_domain?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    recoverPasses: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the fragment of the link in the email */
                    token: string;
                    /** @description a P-256 public key in hex */
                    passkey?: string;
                    /** @description the passkey's id in base64url */
                    credential_id?: string;
                    /** @description the passkey cannot be synced */
                    device_bound?: boolean;
                    /** @description `email` for the account of the device's cookie, instead of a wallet or a passkey */
                    deliver?: string;
                };
            };
        };
        responses: {
            /** @description The passes that are moving. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        passes: {
                            pass_name: string;
                            /** @description its claim link, once it is moving */
                            url?: string;
                        }[];
                        /** @description missing if passkeys do not work here */
                        passkey_domain?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    accountPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    sendAccountCode: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    email: string;
                    /** @description the path of /account, /buy or /claim with which the link continues */
                    next?: string;
                };
            };
        };
        responses: {
            /** @description The request is taken. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description emails may not arrive now */
                        delayed?: boolean;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readAccountLink: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    link: string;
                };
            };
        };
        responses: {
            /** @description The address. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        email?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    verifyAccountCode: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    email?: string;
                    code?: string;
                    link?: string;
                };
            };
        };
        responses: {
            /** @description The answer sets the device's cookie. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        next?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description also list its passes */
                    passes?: boolean;
                    /** @description a URL to check: the answer is 403 unless it is that of an edge's page */
                    return?: string;
                };
            };
        };
        responses: {
            /** @description The account; empty if the device is not signed in. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        email?: string;
                        wallet?: string;
                        /** @description when this device may move passes out */
                        moves_from?: string;
                        home_url?: string;
                        devices?: Record<string, unknown>[];
                        passes?: components["schemas"]["Claim"][];
                        other_passes?: Record<string, unknown>[];
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readAccountPayments: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, unknown>;
            };
        };
        responses: {
            /** @description Up to 50, the newest first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        payments?: {
                            pass_name: string;
                            /** @description such as 9.50 EUR */
                            amount: string;
                            /** @enum {string} */
                            every?: "month" | "year";
                            /** Format: date-time */
                            paid_at: string;
                            /** @description the amount that was paid back */
                            refunded?: string;
                            /** @description a page at Stripe */
                            receipt_url?: string;
                        }[];
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    signInWithAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the URL of an edge's page, or with `video` the origin of a site that may show it */
                    return: string;
                    video?: string;
                    /** @description the customer has seen the host */
                    confirmed?: boolean;
                };
            };
        };
        responses: {
            /** @description Without `message`, the customer must confirm `host` first. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        host?: string;
                        message?: string;
                        signature?: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    signOutOfAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the default is this one */
                    device?: string;
                };
            };
        };
        responses: {
            /** @description It is signed out. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    signOutOfAccountEverywhere: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, unknown>;
            };
        };
        responses: {
            /** @description They are signed out. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    moveFromAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    contract: string;
                    token_id: string;
                    wallet: string;
                };
            };
        };
        responses: {
            /** @description The pass has begun to move. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    recoverToAccount: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, unknown>;
            };
        };
        responses: {
            /** @description They have begun to move. */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
            default: components["responses"]["Problem"];
        };
    };
    cancelPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    withdrawalPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    askToCancel: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description the customer's address */
                    mail: string;
                    /** @description an order's id, to mean only that one, or what helps the seller to find the customer */
                    details?: string;
                    withdraw?: boolean;
                };
            };
        };
        responses: {
            /** @description The request is stored. */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** Format: date-time */
                        received_at: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    readCancellation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description from the fragment of an email's link, or an account's cancel_token */
                    token: string;
                };
            };
        };
        responses: {
            /** @description The order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderStanding"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    confirmCancellation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description from the fragment of an email's link, or an account's cancel_token */
                    token: string;
                    withdraw?: boolean;
                    /** @description instead, have an order refunded that has may_be_gift */
                    not_a_gift?: boolean;
                };
            };
        };
        responses: {
            /** @description The order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderStanding"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    undoCancellation: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description from the fragment of an email's link, or an account's cancel_token */
                    token: string;
                    /** @description take back only the withdrawal, and restart no payments */
                    withdraw?: boolean;
                    /** @description later requests from the form need a confirmation */
                    not_mine?: boolean;
                };
            };
        };
        responses: {
            /** @description The order. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderStanding"];
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    rejoin: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": {
                    /** @description from the fragment of an email's link, or an account's cancel_token */
                    token: string;
                    /** @description later requests from the form need a confirmation */
                    not_mine?: boolean;
                };
            };
        };
        responses: {
            /** @description The checkout. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": {
                        /** @description Stripe's page */
                        url: string;
                        /** @description for readCheckout */
                        secret: string;
                    };
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    termsPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    privacyPage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
    legalNoticePage: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The page. */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
            default: components["responses"]["Problem"];
        };
    };
}
