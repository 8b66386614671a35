// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

/// @title Odd721
/// @notice A collection that departs from ERC-721 in one of the ways that real ones do, for tests.
contract Odd721 {
    enum Way {
        Hybrid, // ERC-404: a coin of which each whole one comes with a token
        DeclaredHybrid, // the same, and it claims ERC-721 through ERC-165
        Punks, // CryptoPunks: punkIndexToAddress instead of ownerOf
        Lock, // Unlock from version 10: keys expire, and balanceOf counts the valid ones
        OldLock, // before that, it has no expiry by token id
        NoOwners // only balances
    }

    event Transfer(address indexed from, address indexed to, uint256 indexed id);

    Way private immutable _way;
    uint256[] private _ids;
    mapping(uint256 id => address) private _holders;
    mapping(uint256 id => uint256) private _ends;
    mapping(address wallet => uint256) private _dust;

    constructor(Way way) {
        _way = way;
    }

    /// @param end only matters to locks
    function mint(address to, uint256 id, uint256 end) external {
        _ids.push(id);
        (_holders[id], _ends[id]) = (to, end);
        emit Transfer(address(0), to, id);
    }

    function giveDust(address to, uint256 amount) external {
        _dust[to] += amount;
    }

    function balanceOf(address wallet) external view returns (uint256 sum) {
        for (uint256 i = 0; i < _ids.length; ++i) {
            if (_holders[_ids[i]] == wallet && (!_isLock() || _ends[_ids[i]] > block.timestamp)) ++sum;
        }
        if (_isHybrid()) sum = sum * 1e18 + _dust[wallet];
    }

    function ownerOf(uint256 id) external view returns (address) {
        require(_way != Way.Punks && _way != Way.NoOwners && _holders[id] != address(0));
        return _holders[id];
    }

    function punkIndexToAddress(uint256 id) external view returns (address) {
        require(_way == Way.Punks);
        return _holders[id];
    }

    function keyExpirationTimestampFor(uint256 id) external view returns (uint256) {
        require(_way == Way.Lock);
        return _ends[id];
    }

    function publicLockVersion() external view returns (uint256) {
        require(_isLock());
        return _way == Way.Lock ? 14 : 9;
    }

    function decimals() external view returns (uint8) {
        require(_isHybrid());
        return 18;
    }

    function allowance(address, address) external view returns (uint256) {
        require(_isHybrid());
        return 0;
    }

    function supportsInterface(bytes4 id) external view returns (bool) {
        require(_way == Way.DeclaredHybrid || _isLock());
        return id == 0x01ffc9a7 || id == 0x80ac58cd;
    }

    function _isHybrid() private view returns (bool) {
        return _way == Way.Hybrid || _way == Way.DeclaredHybrid;
    }

    function _isLock() private view returns (bool) {
        return _way == Way.Lock || _way == Way.OldLock;
    }
}
