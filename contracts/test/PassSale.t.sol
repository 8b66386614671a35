// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {AccessPass} from "../src/AccessPass.sol";
import {PassSale} from "../src/PassSale.sol";
import {IBurnable, IFreeSale, SaleTicket} from "../src/SaleTicket.sol";
import {Wallet} from "../src/mocks/Wallet.sol";
import {vm} from "./Vm.sol";

contract PassSaleTest {
    AccessPass pass;
    address constant creator = address(0xC0FFEE);
    address constant alice = address(0xA11CE);

    function setUp() public {
        vm.warp(1_700_000_000);
        pass = new AccessPass("Pass", "PASS", address(this));
    }

    function open(PassSale.Terms memory t) private returns (PassSale sale) {
        (t.pass, t.creator) = (address(pass), creator);
        sale = new PassSale(t);
        pass.grantRole(pass.MINTER_ROLE(), address(sale));
    }

    function terms(uint32 supply, uint32 perWallet, uint128 price) private pure returns (PassSale.Terms memory t) {
        (t.supply, t.perWallet, t.price, t.nextId) = (supply, perWallet, price, 1);
    }

    function testFuzzTheLimitsHold(uint32 supply, uint32 perWallet, uint8 tries) public {
        vm.assume(supply > 0 && perWallet > 0);
        PassSale sale = open(terms(supply, perWallet, 0));
        uint256 most = supply < perWallet ? supply : perWallet;
        for (uint256 i = 0; i < tries % 8; i++) {
            vm.prank(alice);
            if (i >= most) vm.expectPartialRevert(supply <= perWallet ? PassSale.SoldOut.selector : PassSale.WalletLimitReached.selector);
            sale.claim();
        }
        require(pass.balanceOf(alice) == (tries % 8 < most ? tries % 8 : most), "balance");
    }

    function testTicketsUseUpAFreeSaleAndLeaveNoPass() public {
        PassSale sale = open(terms(2, 1, 0));
        for (uint256 i = 0; i < 2; i++) {
            require(pass.balanceOf(address(ticketOf(sale))) == 0, "a pass is left");
        }
        require(sale.state(alice).sold == 2, "sold");
        vm.expectPartialRevert(PassSale.SoldOut.selector);
        this.ticketOf(sale);
    }

    function testATicketTakesNoPaidPass() public {
        PassSale sale = open(terms(2, 1, 1));
        vm.expectPartialRevert(PassSale.WrongPayment.selector);
        this.ticketOf(sale);
    }

    function ticketOf(PassSale sale) public returns (SaleTicket) {
        return new SaleTicket(IFreeSale(address(sale)), IBurnable(address(pass)));
    }

    function testFuzzOnlyTheExactPriceBuys(uint128 price, uint128 sent) public {
        PassSale sale = open(terms(2, 2, price));
        vm.deal(alice, sent);
        vm.prank(alice);
        if (sent != price) vm.expectPartialRevert(PassSale.WrongPayment.selector);
        sale.claim{value: sent}();
        require(address(sale).balance == (sent == price ? price : 0), "money");
    }

    function testFuzzNobodyBuysAfterTheEnd(uint64 ends, uint64 at) public {
        vm.assume(ends > block.timestamp && at >= block.timestamp);
        PassSale.Terms memory t = terms(1, 1, 0);
        t.ends = ends;
        PassSale sale = open(t);
        vm.warp(at);
        require(sale.state(alice).open == (at < ends), "state");
        vm.prank(alice);
        if (at >= ends) vm.expectPartialRevert(PassSale.SaleOver.selector);
        sale.claim();
    }

    function testFuzzOnlyTheCreatorEndsAndCollects(address who, uint128 price) public {
        vm.assume(who != creator);
        PassSale sale = open(terms(2, 2, price));
        vm.deal(alice, price);
        vm.prank(alice);
        sale.claim{value: price}();
        vm.prank(who);
        vm.expectPartialRevert(PassSale.NotCreator.selector);
        sale.end();
        vm.prank(who);
        vm.expectPartialRevert(PassSale.NotCreator.selector);
        sale.collect(payable(who));
        vm.prank(creator);
        sale.end();
        vm.prank(alice);
        vm.expectPartialRevert(PassSale.SaleOver.selector);
        sale.claim();
        vm.prank(creator);
        sale.collect(payable(address(0xBA4C)));
        require(address(0xBA4C).balance == price && address(sale).balance == 0, "money");
    }

    function testFuzzASignatureGetsItsWalletOnePass(uint128 key, address payer, uint32 deadline) public {
        vm.assume(key != 0 && payer != address(0) && deadline >= block.timestamp);
        PassSale sale = open(terms(3, 3, 0));
        address wallet = vm.addr(key);
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(key, sale.claimDigest(wallet, deadline));
        vm.prank(payer);
        sale.claimFor(wallet, deadline, abi.encodePacked(r, s, v));
        require(pass.balanceOf(wallet) == 1, "the wallet has no pass");
        vm.expectPartialRevert(PassSale.NotSignedByWallet.selector);
        sale.claimFor(wallet, deadline, abi.encodePacked(r, s, v));
        vm.expectPartialRevert(PassSale.NotSignedByWallet.selector);
        sale.claimFor(alice, deadline, abi.encodePacked(r, s, v));
        vm.warp(uint256(deadline) + 1);
        vm.expectPartialRevert(PassSale.ClaimTooLate.selector);
        sale.claimFor(wallet, deadline, abi.encodePacked(r, s, v));
    }

    function testFuzzContractAccountsClaimToo(uint128 owner, uint128 stranger) public {
        vm.assume(owner != 0 && stranger != 0 && owner != stranger);
        PassSale sale = open(terms(1, 1, 0));
        address wallet = address(new Wallet(vm.addr(owner)));
        bytes32 digest = sale.claimDigest(wallet, block.timestamp);
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(stranger, digest);
        vm.expectPartialRevert(PassSale.NotSignedByWallet.selector);
        sale.claimFor(wallet, block.timestamp, abi.encodePacked(r, s, v));
        (v, r, s) = vm.sign(owner, digest);
        sale.claimFor(wallet, block.timestamp, abi.encodePacked(r, s, v));
        require(pass.balanceOf(wallet) == 1, "no pass");
    }

    function testASignatureIsForOneSaleOnly() public {
        (PassSale one, PassSale other) = (open(terms(1, 1, 0)), open(terms(1, 1, 0)));
        (uint8 v, bytes32 r, bytes32 s) = vm.sign(7, one.claimDigest(vm.addr(7), block.timestamp));
        vm.expectPartialRevert(PassSale.NotSignedByWallet.selector);
        other.claimFor(vm.addr(7), block.timestamp, abi.encodePacked(r, s, v));
    }

    function testFuzzIdsThatExistAreLeftOut(uint8 taken, uint32 lasts) public {
        for (uint256 id = 0; id < 8; id++) if (taken >> id & 1 == 1) pass.mint(address(this), id);
        PassSale.Terms memory t = terms(8, 8, 0);
        (t.nextId, t.lasts) = (0, lasts);
        PassSale sale = open(t);
        for (uint256 i = 0; i < 8; i++) {
            vm.prank(alice);
            uint256 id = sale.claim();
            require(pass.ownerOf(id) == alice && (id >= 8 || taken >> id & 1 == 0), "id");
            require(pass.expiresAt(id) == (lasts == 0 ? 0 : block.timestamp + lasts), "expiry");
        }
    }

    function testTheStateSaysWhetherAWalletGetsAPass() public {
        PassSale sale = open(terms(2, 1, 5));
        PassSale.State memory s = sale.state(alice);
        require(s.open && s.canMint && !s.ended && s.sold == 0 && s.taken == 0 && s.terms.price == 5 && s.terms.pass == address(pass), "at first");
        vm.deal(alice, 5);
        vm.prank(alice);
        sale.claim{value: 5}();
        require(!sale.state(alice).open && sale.state(creator).open && sale.state(alice).taken == 1, "after the first");
        pass.revokeRole(pass.MINTER_ROLE(), address(sale));
        require(!sale.state(creator).open && !sale.state(creator).canMint, "without the role");
    }

    function testTermsThatSellNothingAreRefused() public {
        PassSale.Terms memory t = terms(1, 1, 0);
        (t.pass, t.creator) = (address(0xBAD), creator);
        vm.expectPartialRevert(PassSale.InvalidTerms.selector);
        new PassSale(t);
        (t.pass, t.supply) = (address(pass), 0);
        vm.expectPartialRevert(PassSale.InvalidTerms.selector);
        new PassSale(t);
        (t.supply, t.ends) = (1, uint64(block.timestamp));
        vm.expectPartialRevert(PassSale.InvalidTerms.selector);
        new PassSale(t);
    }
}
