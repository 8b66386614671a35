// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {AccessPass} from "../src/AccessPass.sol";
import {PassSale} from "../src/PassSale.sol";
import {TokenSale} from "../src/TokenSale.sol";
import {Dollar} from "../src/mocks/Dollar.sol";
import {vm} from "./Vm.sol";

/// @dev What the contracts do not prevent, as docs/contracts.md lists it.
contract LimitsTest {
    address payable constant payee = payable(address(0xC0FFEE));
    address constant seller = address(0xA11CE);
    address constant buyer = address(0xB0B);
    AccessPass pass;
    Dollar dollar;
    PassSale forCoins;
    TokenSale forDollars;

    function setUp() public {
        vm.warp(1_700_000_000);
        pass = new AccessPass("Pass", "PASS", address(this));
        dollar = new Dollar();
        forCoins = new PassSale(PassSale.Terms(address(pass), 1, 0, address(this), 5, 1 ether, 0, 1));
        forDollars = new TokenSale(TokenSale.Terms(address(pass), 1, 0, address(this), 5, 9e6, 0, 1, address(dollar)));
    }

    function testOtherTokensStayInASale() public {
        Dollar other = new Dollar();
        other.mint(address(forCoins), 5);
        other.mint(address(forDollars), 5);
        dollar.mint(address(forDollars), 7);

        forCoins.collect(payee);
        forDollars.collect(payee);
        require(other.balanceOf(address(forCoins)) == 5 && other.balanceOf(address(forDollars)) == 5, "other tokens have left");
        require(dollar.balanceOf(payee) == 7, "the sale's own token is stuck");
    }

    function testCollectingCoinsToZeroBurnsThem() public {
        vm.deal(address(forCoins), 1 ether);
        uint256 before = address(0).balance;

        forCoins.collect(payable(address(0)));
        require(address(0).balance == before + 1 ether, "the coins are elsewhere");
    }

    function testASellerCanCancelAListedPass() public {
        pass.mintUntil(seller, 1, uint64(block.timestamp + 30 days));
        vm.prank(seller);
        pass.approve(address(this), 1); // as for a marketplace
        vm.prank(seller);
        pass.cancelSubscription(1);

        pass.transferFrom(seller, buyer, 1);
        require(pass.ownerOf(1) == buyer && pass.expiresAt(1) == block.timestamp, "the pass has not expired");

        pass.renewSubscription(1, 30 days);
        require(pass.expiresAt(1) == block.timestamp + 30 days, "the creator cannot restore it");
    }
}
