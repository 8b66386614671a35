// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

/// @dev What a ticket needs from a PassSale.
interface IFreeSale {
    function claim() external payable returns (uint256 tokenId);
}

/// @dev What a ticket needs from an AccessPass.
interface IBurnable {
    function burn(uint256 tokenId) external;
}

/// @title SaleTicket
/// @notice Uses up one pass of a free sale: it claims the pass and burns it. The origin then mints one with the token
/// id of an order. So the sale's number and end also hold for viewers whose passkeys cannot send a transaction.
/// @dev It needs no role. It is deployed with CREATE2, and its code at that address shows that an order has counted.
contract SaleTicket {
    constructor(IFreeSale sale, IBurnable pass) {
        pass.burn(sale.claim());
    }
}
