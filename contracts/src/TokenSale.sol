// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {IERC20} from "@openzeppelin/contracts/token/ERC20/IERC20.sol";
import {SafeERC20} from "@openzeppelin/contracts/token/ERC20/utils/SafeERC20.sol";
import {IERC721} from "@openzeppelin/contracts/token/ERC721/IERC721.sol";
import {ReentrancyGuardTransient} from "@openzeppelin/contracts/utils/ReentrancyGuardTransient.sol";
import {IReceiveWithAuthorization} from "./interfaces/IReceiveWithAuthorization.sol";
import {IMintable} from "./PassSale.sol";

/// @title TokenSale
/// @notice Sells passes of one contract for an ERC-20 token, at terms that never change. Whoever pays gets the pass.
/// The creator can end the sale earlier, and collects the money when they like.
/// @dev It must not answer PassSale's state() or claim(): older tools would take its price for wei. No parameter is
/// an immutable, so all sales have the same code, which tools compare before they trust a sale.
contract TokenSale is ReentrancyGuardTransient {
    using SafeERC20 for IERC20;

    /// @dev The terms of a PassSale, with the token. The price is in its smallest unit, and above 0.
    struct Terms {
        address pass;
        uint32 perWallet;
        uint64 ends;
        address creator;
        uint32 supply;
        uint128 price;
        uint64 lasts;
        uint64 nextId;
        address token;
    }

    /// @param open whether this wallet can get a pass now, if it pays
    /// @param canMint whether the sale has the pass contract's minter role
    struct Offer {
        Terms terms;
        uint32 sold;
        uint32 taken;
        bool ended;
        bool canMint;
        bool open;
    }

    bytes32 private constant MINTER_ROLE = keccak256("MINTER_ROLE");

    Terms private _terms;
    uint32 private _sold;
    bool private _ended;
    mapping(address wallet => uint32) private _taken;

    /// @dev Not PassSale's Sold and Collected, whose amounts are wei.
    event Bought(address indexed wallet, uint256 indexed tokenId, address token, uint256 price);
    event TokensCollected(address indexed to, address token, uint256 amount);
    event Ended();

    error InvalidTerms();
    error SaleOver();
    error SoldOut();
    error WalletLimitReached(address wallet, uint32 limit);
    /// @notice The sale did not receive exactly the price, as with a token that takes a fee.
    error PriceNotReceived(uint256 price);
    /// @notice The authorization is for an earlier or a later purchase of this wallet.
    error WrongPurchase(address wallet);
    error NotCreator(address caller);
    error InvalidRecipient(address to);

    constructor(Terms memory t) {
        if (t.pass.code.length == 0 || t.token.code.length == 0 || t.creator == address(0)) revert InvalidTerms();
        if (t.price == 0 || t.perWallet == 0 || t.supply == 0) revert InvalidTerms();
        if (t.ends != 0 && t.ends <= block.timestamp) revert InvalidTerms();
        if (t.lasts > type(uint64).max / 2 || t.nextId > type(uint64).max / 2) revert InvalidTerms();
        _terms = t;
    }

    /// @notice Gets the caller a pass. They have approved the price.
    function buy() external nonReentrant returns (uint256 tokenId) {
        uint256 balance = _reserve(msg.sender);
        IERC20(_terms.token).safeTransferFrom(msg.sender, address(this), _terms.price);
        return _deliver(msg.sender, balance);
    }

    /// @notice Gets `wallet` a pass for its EIP-3009 authorization, whoever sends it. The wallet has signed
    /// ReceiveWithAuthorization to this sale, for the price, with a validAfter of 0. The token checks that, and lets
    /// only this sale redeem it, once.
    /// @param nonce any, but one that starts with this sale's address must end with the number of passes that the
    /// wallet has got here. A buyer who signs such a nonce twice still pays once. buy() has no number, so it
    /// pays again if it is mined after the authorization.
    function buyWithAuthorization(address wallet, uint256 validBefore, bytes32 nonce, bytes calldata signature)
        external
        nonReentrant
        returns (uint256 tokenId)
    {
        bool isNumbered = bytes20(nonce) == bytes20(address(this));
        if (isNumbered && uint96(uint256(nonce)) != _taken[wallet]) revert WrongPurchase(wallet);
        uint256 balance = _reserve(wallet);
        _redeem(wallet, validBefore, nonce, signature);
        return _deliver(wallet, balance);
    }

    /// @notice Ends the sale for good.
    function end() external {
        _onlyCreator();
        _ended = true;
        emit Ended();
    }

    /// @notice Sends all money to an account of the creator's choice, because a token may block the creator's own.
    function collect(address to) external nonReentrant {
        _onlyCreator();
        if (to == address(0)) revert InvalidRecipient(to); // USDT would burn the money
        uint256 amount = _balance();
        emit TokensCollected(to, _terms.token, amount);
        IERC20(_terms.token).safeTransfer(to, amount);
    }

    /// @notice Continues with another token id, if a long row of ids is taken.
    function skipTo(uint64 tokenId) external {
        _onlyCreator();
        if (tokenId > type(uint64).max / 2) revert InvalidTerms();
        _terms.nextId = tokenId;
    }

    /// @notice The terms, what is left of them, and whether `wallet` can get a pass now.
    function offer(address wallet) external view returns (Offer memory o) {
        o = Offer(_terms, _sold, _taken[wallet], _ended, _canMint(), false);
        o.open = o.canMint && !_over() && o.sold < o.terms.supply && o.taken < o.terms.perWallet;
    }

    /// @dev Counts a pass towards the limits, and returns the sale's balance before the payment.
    function _reserve(address wallet) private returns (uint256 balance) {
        if (_over()) revert SaleOver();
        if (_sold >= _terms.supply) revert SoldOut();
        if (_taken[wallet] >= _terms.perWallet) revert WalletLimitReached(wallet, _terms.perWallet);
        _sold++;
        _taken[wallet]++;
        return _balance();
    }

    /// @dev EIP-3009 only has the function with v, r and s. USDC adds one for the longer signatures of contracts.
    function _redeem(address wallet, uint256 validBefore, bytes32 nonce, bytes calldata signature) private {
        IReceiveWithAuthorization token = IReceiveWithAuthorization(_terms.token);
        if (signature.length != 65) {
            token.receiveWithAuthorization(wallet, address(this), _terms.price, 0, validBefore, nonce, signature);
            return;
        }
        (uint8 v, bytes32 r, bytes32 s) = (uint8(signature[64]), bytes32(signature[:32]), bytes32(signature[32:64]));
        token.receiveWithAuthorization(wallet, address(this), _terms.price, 0, validBefore, nonce, v, r, s);
    }

    /// @dev Mints the pass if the price has arrived.
    function _deliver(address wallet, uint256 balanceBefore) private returns (uint256 tokenId) {
        Terms memory t = _terms;
        if (_balance() != balanceBefore + t.price) revert PriceNotReceived(t.price);
        tokenId = t.nextId;
        while (_exists(t.pass, tokenId)) tokenId++;
        _terms.nextId = uint64(tokenId + 1);
        emit Bought(wallet, tokenId, t.token, t.price);
        if (t.lasts == 0) IMintable(t.pass).mint(wallet, tokenId);
        else IMintable(t.pass).mintUntil(wallet, tokenId, uint64(block.timestamp) + t.lasts);
    }

    function _balance() private view returns (uint256) {
        return IERC20(_terms.token).balanceOf(address(this));
    }

    function _over() private view returns (bool) {
        return _ended || (_terms.ends != 0 && block.timestamp >= _terms.ends);
    }

    function _exists(address pass, uint256 tokenId) private view returns (bool) {
        try IERC721(pass).ownerOf(tokenId) returns (address owner) {
            return owner != address(0);
        } catch {
            return false;
        }
    }

    /// @dev True if the pass contract has no roles: then only a purchase can tell.
    function _canMint() private view returns (bool) {
        try IAccessControl(_terms.pass).hasRole(MINTER_ROLE, address(this)) returns (bool has) {
            return has;
        } catch {
            return true;
        }
    }

    function _onlyCreator() private view {
        if (msg.sender != _terms.creator) revert NotCreator(msg.sender);
    }
}
